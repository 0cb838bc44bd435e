// Records which opening of an ephemeral resource has configured which provider instance, and who uses that instance.
// An opening or an instance that was replaced stays until its last user is done. Nothing here calls a provider.
#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "runtime/exec/ephemeral/leases.h"
#include "runtime/exec/providers/provider_pool.h"
#include "runtime/support/left_behind.h"

namespace pravo::runtime {

// Whoever has a shared pointer to one of these two counts as its user.
struct Opening;
struct ProviderStart;
using OpeningList = std::vector<std::shared_ptr<Opening>>;

// One result of an ephemeral instance.
struct Opening {
  uint32_t instance = 0;
  std::chrono::steady_clock::time_point since = std::chrono::steady_clock::now();
  OpeningList sources;                    // of its arguments, and of `issuer`
  std::shared_ptr<ProviderStart> issuer;  // may be null
  std::optional<Leases::Id> lease;
  LeftBehind::Open* noted = nullptr;
  Value secret;  // what messages must not show
  bool closes_at_once = false;
  bool is_replaced = false;

  void drop_sources() {
    sources.clear();
    issuer.reset();
  }
};

// One provider instance that is configured from ephemeral resources, or that has a maximum age.
struct ProviderStart {
  ProviderUse block;
  OpeningList sources;
  std::shared_ptr<provider::Provider> replaced{};  // the instance, once the pool has given it up
  std::chrono::steady_clock::time_point since = std::chrono::steady_clock::now();
  bool was_used = false;
};

class Openings {
 public:
  explicit Openings(const ProviderConfigs& configs) : configs_(configs) {}

  void provider_started(ProviderUse use, OpeningList sources);
  // Also ends the uses of all its instances.
  void provider_ended(ProviderUse block);
  // Null if its start was not recorded, or it is not running.
  std::shared_ptr<ProviderStart> current(ProviderUse use) const;

  void begin_use(TaskId task, const std::shared_ptr<ProviderStart>& start);
  void end_uses(TaskId task) { uses_.erase(task); }
  // The instance of a provider block that the task has got last, or else the current one.
  std::shared_ptr<ProviderStart> used_by(std::optional<TaskId> task, ProviderUse use) const;
  // No task and no current provider uses anything any more.
  void end_all_uses();

  void replace(std::shared_ptr<Opening> opening);
  void replace(ProviderUse use, std::shared_ptr<provider::Provider> instance);
  // One that was replaced and has no user left, or null.
  std::shared_ptr<Opening> take_unused_opening();
  std::shared_ptr<ProviderStart> take_unused_provider();

 private:
  const ProviderConfigs& configs_;
  std::map<uint32_t, std::shared_ptr<ProviderStart>> current_;  // by ProviderUse::index()
  std::multimap<TaskId, std::shared_ptr<ProviderStart>> uses_;
  OpeningList replaced_openings_;
  std::vector<std::shared_ptr<ProviderStart>> replaced_providers_;
};

}  // namespace pravo::runtime
