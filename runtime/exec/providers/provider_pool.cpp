#include "runtime/exec/providers/provider_pool.h"

#include <algorithm>
#include <thread>
#include <utility>

namespace pravo::runtime {

ProviderPool::~ProviderPool() {
  // Each may take a moment to end.
  std::vector<std::thread> threads;
  for (auto& [index, entry] : entries_) {
    pass_on(entry);
    if (!entry.provider || entry.provider->immediate()) continue;
    threads.emplace_back([provider = std::move(entry.provider)]() mutable { provider.reset(); });
  }
  for (std::thread& thread : threads) thread.join();
}

void ProviderPool::pass_on(const Entry& entry) {
  const std::lock_guard lock(mutex_);
  if (entry.idle != nullptr && entry.state == Entry::State::Ready && !stopped_) entry.idle->put(entry.provider);
}

bool ProviderPool::enter(provider::Provider& provider) {
  std::lock_guard lock(mutex_);
  if (!stopped_) running_.push_back(&provider);
  return !stopped_;
}

std::shared_ptr<provider::Provider> ProviderPool::take(ProviderUse use) {
  Entry& entry = entries_[use.index()];
  pass_on(entry);
  std::shared_ptr<provider::Provider> out = std::move(entry.provider);
  // One that could not be configured will not be tried again.
  const Entry::State state = entry.state == Entry::State::Failed ? entry.state : Entry::State::New;
  entry = {};
  entry.state = state;
  leave(out.get());
  return out;
}

void ProviderPool::leave(const provider::Provider* provider) {
  std::lock_guard lock(mutex_);
  std::erase(running_, provider);
}

void ProviderPool::stop_all() {
  std::lock_guard lock(mutex_);
  if (std::exchange(stopped_, true)) return;
  for (provider::Provider* provider : running_) provider->stop();
}

}  // namespace pravo::runtime
