// When providers run. An instance is started for a configuration when a task first needs it, and stopped when the last
// holder releases it.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <unordered_map>

#include "runtime/exec/core/step.h"
#include "runtime/exec/providers/lease_provider.h"
#include "runtime/exec/providers/provider_pool.h"

namespace pravo::runtime {

class ProviderLifetimes {
 public:
  // Keeps alive what a provider is configured from.
  class Listener {
   public:
    virtual ~Listener() = default;
    virtual void provider_held(ProviderUse use) = 0;   // it got its first holder
    virtual void provider_ended(ProviderUse use) = 0;  // it lost the last, and its process has ended
  };
  using Status = ProviderPool::Entry::State;

  // With `restartable`, configurations are kept for lease_provider().
  ProviderLifetimes(provider::Registry& registry, const ProviderConfigs& configs, Scheduler& scheduler,
                    Listener& listener, bool restartable)
      : configs_(configs), scheduler_(scheduler), listener_(listener), restartable_(restartable), pool_(registry) {}

  provider::Registry& registry() { return pool_.registry(); }

  // Both ignore kNoConfig.
  void hold(ProviderUse use);
  void release(ProviderUse use);
  bool is_held(ProviderUse block) { return pool_[block].users > 0; }
  // Drops all holds except the given number, by ProviderUse::index().
  void release_all_except(const std::map<uint32_t, uint32_t>& kept);

  // A task is about to use a provider. If it had no holder, it now stays until the end. For New the caller evaluates
  // the configuration and calls start() or fail().
  Status request(ProviderUse use);
  // Validates and configures a new instance, on another thread unless it is immediate. `report` gets its messages and
  // returns whether there were errors. With `idle`, an instance is taken from there if possible, and goes there later.
  void start(ProviderUse use, const Value& config, std::function<bool(const provider::Messages&)> report,
             IdleProviders* idle = nullptr);
  void fail(ProviderUse use) { pool_[use].state = Status::Failed; }
  // After start().
  Step<provider::Provider*> await(TaskId task, ProviderUse use);
  // Fails all later requests: the lease that it was configured from is lost.
  void refuse(ProviderUse use) { pool_[use].refused = true; }

  // Of a running provider.
  provider::Provider& running(ProviderUse use) { return *pool_[use].provider; }
  std::shared_ptr<LeaseProvider> lease_provider(ProviderUse use);
  // Makes the next request start a new instance. The old one goes on with its calls until end_detached().
  std::shared_ptr<provider::Provider> detach(ProviderUse use);
  void end_detached(std::shared_ptr<provider::Provider> instance, std::function<void()> then);

  // Asks all calls in progress to end soon.
  void stop_all() { pool_.stop_all(); }

 private:
  const ProviderConfigs& configs_;
  Scheduler& scheduler_;
  Listener& listener_;
  const bool restartable_;
  ProviderPool pool_;
  // By ProviderUse::index(). Destroyed first, so that the pool stops the providers concurrently.
  std::unordered_map<uint32_t, std::shared_ptr<LeaseProvider>> lease_providers_;
};

}  // namespace pravo::runtime
