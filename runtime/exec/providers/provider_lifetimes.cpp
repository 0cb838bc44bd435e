#include "runtime/exec/providers/provider_lifetimes.h"

#include <utility>
#include <vector>

namespace pravo::runtime {

// Which instances of a block with `for_each` are needed is known only as they are used, so all holds are on the block.
void ProviderLifetimes::hold(ProviderUse use) {
  use.config = configs_.block_of(use.config);
  if (use.config != kNoConfig && pool_[use].users++ == 0) listener_.provider_held(use);
}

void ProviderLifetimes::release(ProviderUse use) {
  if (use.config == kNoConfig) return;
  use.config = configs_.block_of(use.config);
  ProviderPool::Entry& entry = pool_[use];
  PRAVOC_CHECK(entry.users > 0);
  if (--entry.users > 0) return;
  std::vector<std::shared_ptr<LeaseProvider>> replacements;
  std::vector<std::shared_ptr<provider::Provider>> instances;
  auto take = [&](ProviderUse one) {
    if (auto node = lease_providers_.extract(one.index())) replacements.push_back(std::move(node.mapped()));
    if (std::shared_ptr<provider::Provider> instance = pool_.take(one)) instances.push_back(std::move(instance));
  };
  take(use);
  if (configs_[use.config].expand.valid())
    pool_.for_each([&](ProviderUse other, ProviderPool::Entry&) {
      if (other.recorded == use.recorded && other.config != kNoConfig && configs_[other.config].block == use.config)
        take(other);
    });
  const bool at_once = instances.empty() || instances.front()->immediate();
  auto stop = [instances = std::move(instances), replacements = std::move(replacements)]() mutable {
    replacements.clear();
    instances.clear();
  };
  if (!at_once) return scheduler_.offload_end(std::move(stop), [this, use] { listener_.provider_ended(use); });
  stop();
  listener_.provider_ended(use);
}

void ProviderLifetimes::release_all_except(const std::map<uint32_t, uint32_t>& kept) {
  pool_.for_each([&](ProviderUse use, ProviderPool::Entry& entry) {
    const auto found = kept.find(use.index());
    const uint32_t count = found == kept.end() ? 0 : found->second;
    if (entry.users <= count) return;
    entry.users = count + 1;
    release(use);
  });
}

ProviderLifetimes::Status ProviderLifetimes::request(ProviderUse use) {
  const ProviderPool::Entry& block = pool_[{configs_.block_of(use.config), use.recorded}];
  if (block.refused) return Status::Failed;
  if (block.users == 0) hold(use);
  return pool_[use].state;
}

void ProviderLifetimes::start(ProviderUse use, const Value& config,
                              std::function<bool(const provider::Messages&)> report, IdleProviders* idle) {
  ProviderPool::Entry& entry = pool_[use];
  entry.state = Status::Starting;
  entry.event = scheduler_.new_event();
  entry.idle = idle;
  entry.provider = idle == nullptr ? nullptr : idle->take();
  const bool configured = entry.provider != nullptr;
  if (!configured) entry.provider = registry().create(configs_[use.config].address);
  PRAVOC_CHECK(entry.provider != nullptr);
  if (restartable_) entry.configured = config;
  auto messages = std::make_shared<provider::Messages>();
  auto configure = [this, instance = entry.provider, messages, config, configured] {
    if (!pool_.enter(*instance)) {
      messages->push_back({Severity::Error, "the run was interrupted while this provider was starting", {}, {}});
      return;
    }
    if (configured) return;
    *messages = instance->validate_provider(config);
    if (provider::has_errors(*messages)) return;
    for (provider::Message& message : instance->configure(config)) messages->push_back(std::move(message));
  };
  auto finish = [this, messages, use, report = std::move(report)] {
    pool_[use].state = report(*messages) ? Status::Failed : Status::Ready;
    scheduler_.signal(pool_[use].event);
  };
  if (!entry.provider->immediate())
    return scheduler_.offload(traced(configs_[use.config].recorded, "configure", std::move(configure)),
                              std::move(finish));
  configure();
  finish();
}

Step<provider::Provider*> ProviderLifetimes::await(TaskId task, ProviderUse use) {
  const ProviderPool::Entry& entry = pool_[use];
  if (entry.state == Status::Failed) return Halt::Failed;
  scheduler_.follow(entry.event);
  if (entry.state == Status::Ready) return entry.provider.get();
  scheduler_.wait(task, {&entry.event, 1});
  return Halt::Waiting;
}

std::shared_ptr<LeaseProvider> ProviderLifetimes::lease_provider(ProviderUse use) {
  std::shared_ptr<LeaseProvider>& known = lease_providers_[use.index()];
  if (known != nullptr) return known;
  const ProviderPool::Entry& entry = pool_[use];
  auto restart = [providers = &registry(), address = configs_[use.config].address,
                  config = entry.configured](provider::Messages& messages) {
    std::shared_ptr<provider::Provider> again = providers->create(address);
    messages = again->configure(config);
    return again;
  };
  return known = std::make_shared<LeaseProvider>(entry.provider, std::move(restart));
}

std::shared_ptr<provider::Provider> ProviderLifetimes::detach(ProviderUse use) {
  lease_providers_.erase(use.index());
  pool_[use].state = Status::New;
  return std::exchange(pool_[use].provider, nullptr);
}

void ProviderLifetimes::end_detached(std::shared_ptr<provider::Provider> instance, std::function<void()> then) {
  pool_.leave(instance.get());
  scheduler_.offload_end([instance = std::move(instance)]() mutable { instance.reset(); }, std::move(then));
}

}  // namespace pravo::runtime
