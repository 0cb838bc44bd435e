#include "runtime/plan/deferrals.h"

#include <algorithm>
#include <array>

namespace pravo::runtime {

namespace {

constexpr std::array<std::string_view, 5> kDeferralReasons = {
    "instance_count_unknown", "resource_config_unknown", "provider_config_unknown", "absent_prereq", "deferred_prereq"};

}  // namespace

std::string_view deferral_reason_text(DeferralReason reason) { return kDeferralReasons[static_cast<size_t>(reason)]; }

std::optional<DeferralReason> find_deferral_reason(std::string_view text) {
  const auto found = std::ranges::find(kDeferralReasons, text);
  if (found == kDeferralReasons.end()) return std::nullopt;
  return static_cast<DeferralReason>(found - kDeferralReasons.begin());
}

}  // namespace pravo::runtime
