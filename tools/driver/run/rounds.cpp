#include "tools/driver/run/rounds.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "ir/diagnostics/staging.h"
#include "runtime/support/visible.h"

namespace pravo::driver {

namespace {

bool is_untouched(const InstanceAddress& address, const runtime::Plan& plan, const runtime::State& after) {
  const runtime::StateInstance* old = plan.prior.find(address);
  const runtime::StateInstance* now = after.find(address);
  if (old == nullptr || now == nullptr || !old->current || !now->current) return false;
  const runtime::InstanceObject& before = *old->current;
  const runtime::InstanceObject& object = *now->current;
  return before.value && object.value ? before.value->equals_raw(*object.value)
                                      : before.attributes_json == object.attributes_json;
}

}  // namespace

std::vector<InstanceAddress> deferred_replacements(const runtime::Plan& plan) {
  std::vector<InstanceAddress> out;
  for (const std::string& text : plan.deferrals.replacements)
    if (std::optional<InstanceAddress> address = plan.addresses().parse_instance(text))
      out.push_back(std::move(*address));
  return out;
}

void warn_of_pending_replacements(const std::vector<InstanceAddress>& pending, Diagnostics& diags) {
  std::vector<std::string> addresses;
  std::vector<std::string> options;
  for (const InstanceAddress& address : pending) {
    addresses.push_back(address.to_string());
    options.push_back(fmt::format("-replace={}", runtime::shell_word(addresses.back())));
  }
  if (!pending.empty())
    diags.emit({}, diag::ReplacementDeferred, choices({}, addresses), fmt::format("`{}`", fmt::join(options, " ")));
}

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
  options_.follows_round = true;
  deferred_.insert(deferred_addresses(plan));
  std::vector<InstanceAddress> carried = deferred_replacements(plan);
  for (const InstanceAddress& address : carried)
    if (std::ranges::count(options_.replace, address) == 0) options_.triggered.push_back(address);
  std::erase_if(options_.replace, [&](const InstanceAddress& address) {
    return (result.ok && !result.interrupted) || !is_untouched(address, plan, result.state);
  });
  for (InstanceAddress& address : carried)
    if (std::ranges::count(options_.replace, address) == 0) options_.replace.push_back(std::move(address));
  using Result = runtime::ApplyResult;
  for (const auto count :
       {&Result::added, &Result::changed, &Result::destroyed, &Result::imported, &Result::forgotten, &Result::invoked})
    result.*count += total_.*count;
  total_ = std::move(result);
}

}  // namespace pravo::driver
