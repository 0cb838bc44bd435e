// The providers of a walk: one instance for each configuration that something needs, made when it is first needed and
// ended when nothing needs it any more.
#pragma once

#include <algorithm>
#include <memory>
#include <mutex>
#include <string>
#include <unordered_map>
#include <vector>

#include "runtime/exec/core/order.h"
#include "runtime/exec/core/scheduler.h"
#include "runtime/exec/providers/idle_providers.h"
#include "runtime/provider/provider.h"

namespace pravo::runtime {

// A configuration with the values that the run gives it, or with those that the state had before. The second is for
// what goes: an object that lives in something which is replaced is to be destroyed there, not in the new one.
struct ProviderUse {
  ConfigIndex config = kNoConfig;
  bool recorded = false;
  uint32_t index() const { return config * 2 + (recorded ? 1 : 0); }
  static ProviderUse from_index(uint32_t index) { return {index / 2, index % 2 != 0}; }
};

class ProviderPool {
 public:
  struct Entry {
    enum class State : uint8_t { New, Starting, Ready, Failed } state = State::New;
    EventId event = kNoEvent;  // that it is ready, or failed
    uint32_t users = 0;        // that are not done
    std::shared_ptr<provider::Provider> provider;
    Value configured;               // with what, to start it anew
    bool refused = false;           // what it was configured from is lost: nobody may begin to use it
    IdleProviders* idle = nullptr;  // takes the instance when the walk is done with it; null: it ends then
  };

  explicit ProviderPool(provider::Registry& registry) : registry_(registry) {}
  ~ProviderPool();
  ProviderPool(const ProviderPool&) = delete;
  ProviderPool& operator=(const ProviderPool&) = delete;

  provider::Registry& registry() { return registry_; }
  Entry& operator[](ProviderUse use) { return entries_[use.index()]; }

  // Takes note of an instance that is about to be configured, on any thread. False: all are being stopped.
  bool enter(provider::Provider& provider);
  void leave(const provider::Provider* provider);
  // Takes an instance out that nobody needs any more. It ends when it is destroyed, which may take a while.
  std::shared_ptr<provider::Provider> take(ProviderUse use);
  template <class F>
  void for_each(F visit) {
    std::vector<uint32_t> uses;
    for (const auto& [index, entry] : entries_) uses.push_back(index);
    std::sort(uses.begin(), uses.end());
    for (uint32_t index : uses) visit(ProviderUse::from_index(index), entries_[index]);
  }
  // Asks all calls that are under way to end soon; once.
  void stop_all();

 private:
  void pass_on(const Entry& entry);

  provider::Registry& registry_;
  std::unordered_map<uint32_t, Entry> entries_;  // by ProviderUse::index()
  std::mutex mutex_;
  std::vector<provider::Provider*> running_;
  bool stopped_ = false;
};

}  // namespace pravo::runtime
