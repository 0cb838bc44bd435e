#include "tools/driver/run/rounds.h"

#include <algorithm>
#include <utility>

namespace pravo::driver {

std::vector<std::string> deferred_addresses(const runtime::Plan& plan) {
  std::vector<std::string> out = plan.deferrals.blocks;
  for (const std::vector<std::string>* more : {&plan.deferrals.modules, &plan.deferrals.instances})
    out.insert(out.end(), more->begin(), more->end());
  return out;
}

bool Rounds::repeats(const runtime::Plan& plan) const { return deferred_.contains(deferred_addresses(plan)); }

bool Rounds::stop_withholding_reads(const runtime::Plan& plan) {
  const auto awaits_provider = [](const runtime::DeferredChange& change) {
    return change.reason == runtime::DeferralReason::ProviderConfigUnknown;
  };
  return std::ranges::any_of(plan.deferrals.changes, awaits_provider) && std::exchange(options_.withholds_reads, false);
}

void Rounds::add(const runtime::Plan& plan, runtime::ApplyResult result) {
  ++number_;
  deferred_.insert(deferred_addresses(plan));
  std::erase_if(options_.replace, [&](const InstanceAddress& address) {
    return std::ranges::binary_search(plan.changes, address, {}, &runtime::InstanceChange::address);
  });
  using Result = runtime::ApplyResult;
  for (const auto count :
       {&Result::added, &Result::changed, &Result::destroyed, &Result::imported, &Result::forgotten, &Result::invoked})
    result.*count += total_.*count;
  total_ = std::move(result);
}

}  // namespace pravo::driver
