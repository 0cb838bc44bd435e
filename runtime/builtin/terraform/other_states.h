// The states of other roots, as `terraform_remote_state` and `#RemoteOutputs` read them: without a lock or a journal.
#pragma once

#include <atomic>
#include <functional>
#include <future>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "ir/base/environment.h"
#include "runtime/provider/state_reader.h"
#include "runtime/state/state.h"
#include "runtime/support/cipher.h"

namespace pravo::builtin {

struct OtherState {
  std::optional<provider::Message> error;  // also if there is no state
  std::string name;                        // for messages
  std::map<std::string, runtime::StateOutput> outputs;
  std::optional<std::string> outputs_file;  // outputs.json, if it is the state of a specification
  std::string lineage{};
  bool is_missing = false;                    // that is the error
  std::map<InstanceAddress, Value> inputs{};  // its own recorded_remote_outputs()
};

// The object of a `terraform_remote_state`; null for an instance of another type, and if it is damaged.
Value recorded_read(const runtime::StateResource& resource, const runtime::StateInstance& instance);
// What each `terraform_remote_state` of a state has read.
std::map<InstanceAddress, Value> recorded_remote_outputs(const runtime::State& state);

// Here and below, `arguments` is the object of a data source, with `backend`, `config` and `workspace`. Unknown values
// pass. It makes no request and does not look at the environment, so it does not miss required settings.
provider::Messages validate_state_location(const Value& arguments);

// Whether reading it takes requests.
bool is_remote_location(const Value& arguments);

// One for a run, shared by all instances of the built-in providers. Any thread may use it.
class OtherStates {
 public:
  struct Options {
    std::string directory{};  // where relative paths start; empty: the current directory
    Environment environment{};
    std::function<std::shared_ptr<const runtime::Cipher>()> cipher{};  // called at most once; may give null
    const std::atomic<int>* stop = nullptr;                            // above 0: a failed request is not repeated
  };

  explicit OtherStates(Options options) : options_(std::move(options)) {}

  const std::string& directory() const { return options_.directory; }
  // For known arguments that have passed validate_state_location(). Callers with the same backend, settings and
  // workspace share one fetch, and its failure.
  std::shared_ptr<const OtherState> read(const Value& arguments) { return look_up(arguments, true); }
  // The result of an earlier read(), or null.
  std::shared_ptr<const OtherState> find(const Value& arguments) { return look_up(arguments, false); }
  // Later reads fetch again.
  void expire();
  // Nothing if the document is no more than a placeholder.
  std::optional<OtherState> decode(const std::string& name, std::string document);

 private:
  struct Location;

  std::shared_ptr<const OtherState> look_up(const Value& arguments, bool may_fetch);
  OtherState fetch(const Location& location);

  const Options options_;
  std::once_flag cipher_asked_;
  std::shared_ptr<const runtime::Cipher> cipher_;
  std::mutex mutex_;
  std::map<std::string, std::shared_future<std::shared_ptr<const OtherState>>> fetches_;
  decltype(fetches_) expired_;  // for find()
};

class StateReadingProvider : public provider::StateReader {
 public:
  explicit StateReadingProvider(std::shared_ptr<OtherStates> states) : states_(std::move(states)) {}

  OtherStates& states() const { return *states_; }

  bool is_remote(const Value& arguments) const override { return is_remote_location(arguments); }
  std::vector<Value> secret_outputs(const Value& arguments) const override;
  void expire_states() override { states_->expire(); }

 private:
  std::shared_ptr<OtherStates> states_;
};

}  // namespace pravo::builtin
