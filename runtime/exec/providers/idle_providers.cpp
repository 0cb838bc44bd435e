#include "runtime/exec/providers/idle_providers.h"

#include <utility>

namespace pravo::runtime {

std::shared_ptr<provider::Provider> IdleProviders::take() {
  const std::lock_guard lock(mutex_);
  std::erase_if(instances_, [](const auto& instance) { return instance->broken(); });
  if (instances_.empty()) return nullptr;
  std::shared_ptr<provider::Provider> instance = std::move(instances_.back());
  instances_.pop_back();
  // The report of a crash quotes that output, and a walk can redact only its own secrets.
  instance->forget_output();
  return instance;
}

void IdleProviders::put(std::shared_ptr<provider::Provider> instance) {
  const std::lock_guard lock(mutex_);
  instances_.push_back(std::move(instance));
}

}  // namespace pravo::runtime
