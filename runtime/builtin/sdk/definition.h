// What a provider is made of. A Definition lists its resources, data sources, ephemeral resources and functions, each
// a schema with the code behind it; make_provider() turns it into what the rest of the runtime calls, and what
// `serve()` offers to Terraform. docs/writing_a_provider.md shows one from its first line.
//
// Code may be called from several threads at once. Values carry no marks; what the configuration holds of secrets must
// not go into messages.
#pragma once

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "ir/base/environment.h"
#include "ir/value/result.h"
#include "runtime/builtin/sdk/object.h"
#include "runtime/builtin/sdk/recorded.h"
#include "runtime/builtin/sdk/schema.h"
#include "runtime/provider/provider.h"

namespace pravo::sdk {

// What every call can do: report, and notice that it should end.
class Call {
 public:
  explicit Call(const std::atomic<int>& stop, Environment environment = {})
      : stop_(stop), environment_(std::move(environment)) {}

  // One fact in lower case, without a final period; `detail` says what to do.
  void error(std::string summary, std::string detail = {}) { error(Path(), std::move(summary), std::move(detail)); }
  void error(Path attribute, std::string summary, std::string detail = {});
  void warning(Path attribute, std::string summary, std::string detail = {});
  bool failed() const { return provider::has_errors(messages); }
  // Whether the user asked to stop: what waits or repeats gives up, with an error.
  bool stopping() const { return stop_ != 0; }
  const std::atomic<int>* stop() const { return &stop_; }
  // Of the run. Inside pravoc its working directory may differ from that of the process.
  const Environment& environment() const { return environment_; }

  provider::Messages messages;

 private:
  const std::atomic<int>& stop_;
  Environment environment_;
};

// For `validate`: exactly one of these attributes has to be set, or at most one.
void require_one_of(Call& call, const Object& config, const std::vector<std::string>& names);
void refuse_together(Call& call, const Object& config, const std::vector<std::string>& names);

// Of resources: from a plan to an object.
struct Change : Call {
  const Object& config;  // as written, with what is write-only; null in a removal
  const Object& prior;   // null in a creation
  Object state;          // as planned; what is unknown in it is to be filled
  PrivateData private_data;
  // Set it as soon as the object exists: an error afterwards leaves an object that is replaced by the next apply.
  bool exists = false;
};

struct Reading : Call {
  Object state;  // as recorded; to be brought up to date
  PrivateData private_data;
  bool gone = false;  // the object does not exist any more
};

struct Planning : Call {
  const Object& config;
  const Object& prior;  // null: the object is to be made
  Object planned;       // with defaults; what the configuration says must stay
};

struct CreateCheck : Call {
  const Object& planned;  // much of it may be unknown
  // The objects of this type that the state has, one that is about to be replaced among them: what they occupy is
  // no conflict.
  const Recorded& recorded;
};

struct Upgrade : Call {
  uint64_t version;     // of the schema that it was written with
  const Value& record;  // as it was: an object of whatever attributes there were
  Object state;         // what of it fits the schema of today, with defaults for the rest
};

struct Opening : Call {
  const Object& config;
  Object result;  // as configured; what is computed is to be filled
  PrivateData private_data;
  std::optional<std::chrono::system_clock::time_point> renew_at;  // nothing: it needs no renewal
};

struct Renewal : Call {
  PrivateData private_data;
  std::optional<std::chrono::system_clock::time_point> renew_at;
};

// What resources, data sources and ephemeral resources have in common.
struct Declared {
  std::string type;  // "random_id"
  Body body;
  std::string example;  // for the reference page: source text
  // What attributes say of themselves is checked already. Much may be unknown.
  std::function<void(Call&, const Object& config)> validate;
};

struct Listing : Call {
  Object config;  // the `config` block of the `list` block
  Object blank;   // an object of the resource type with nothing set
  // Reports one object. False: no more are wanted.
  std::function<bool(const Object& state, std::string display_name)> found;
};

// Only `create` is needed. Without the others an object is as it was recorded, changes as planned and goes silently.
struct Resource : Declared {
  uint64_t version = 0;
  std::function<void(Change&)> create;
  std::function<void(Change&)> update;
  std::function<void(Change&)> remove;
  std::function<void(Reading&)> read;
  std::function<void(Planning&)> plan;
  // Asked by each plan that is about to create an object: whether that would fail, or do harm.
  std::function<void(CreateCheck&)> check_create;
  // From an id, in the words of the type, to an object. All but computed attributes may stay null.
  std::function<void(Reading&, std::string_view id)> import;
  std::string import_id;  // what that id is, for the reference page
  std::function<void(Upgrade&)> upgrade;

  // What tells an object from all others of its type, for all its life. Without attributes the type has no identity.
  struct Identity {
    std::vector<Attribute> attributes;  // `required` or `optional` in an import
    uint64_t version = 0;
    // Completes `identity`, in which each attribute starts as that of the same name in `state`, if there is one.
    std::function<void(Call&, const Object& state, Object& identity)> derive;
    // From an identity to an object, in which attributes of the same names are set already. `read` follows, and is
    // enough where it finds the object by those.
    std::function<void(Reading&, const Object& identity)> import;
    // From an older `version`: `record` and `state` are identities here.
    std::function<void(Upgrade&)> upgrade;
  };
  Identity identity{};

  // Finds the existing objects of the type, for `list` blocks. It needs an identity.
  struct List {
    Body body;
    std::function<void(Listing&)> run;
  };
  List list{};
};

struct DataSource : Declared {
  std::function<void(Call&, const Object& config, Object& state)> read;
};

struct Ephemeral : Declared {
  std::function<void(Opening&)> open;
  std::function<void(Renewal&)> renew;
  std::function<void(Call&, const PrivateData&)> close;
};

struct Invocation : Call {
  const Object& config;
  const provider::ActionProgress& progress;  // shows a message to the user at once
};

struct ActionType : Declared {
  std::function<void(Invocation&)> invoke;
};

struct Function {
  std::string name;
  std::string description;
  SchemaFunction signature;
  std::function<Result<Value>(std::span<const Value>)> run;
  // In place of `run`, for a function that looks at files or variables.
  std::function<Result<Value>(const Environment&, std::span<const Value>)> run_in = {};
};

struct Definition {
  std::string name;  // "random"
  Body body;         // of its own configuration
  std::function<void(Call&, const Object& config)> validate;
  std::function<void(Call&, const Object& config)> configure;
  std::vector<Resource> resources;
  std::vector<DataSource> data_sources;
  std::vector<Ephemeral> ephemerals;
  std::vector<Function> functions;
  // Calls return at once: nothing is waited for, and little computed.
  bool immediate = false;
  // There is more to a resource than what the state records. Without that nobody has to look for what a run has left
  // that was killed.
  bool has_objects = true;
  std::vector<ActionType> actions{};
};

// One configuration of a provider. State that its calls share lives in what their functions capture, so a definition
// is made anew for each.
std::unique_ptr<provider::Provider> make_provider(Definition definition, const Environment& environment = {});

}  // namespace pravo::sdk
