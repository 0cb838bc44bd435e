// Lets the walks of one round share what they have read.
#pragma once

#include <map>
#include <optional>

#include "runtime/plan/operations.h"

namespace pravo::runtime {

using SharedRead = std::optional<RefreshOutput>;
// Of current objects. The walk adds the entries, and the call of a provider fills in its own.
using RoundReads = std::map<InstanceAddress, SharedRead>;

// `shared` may be null.
inline RefreshOutput refresh_and_share(provider::Provider& provider, const RefreshInput& input, SharedRead* shared) {
  RefreshOutput read = refresh_object(provider, input);
  if (shared != nullptr && !read.failed) *shared = read;
  return read;
}

inline PlanOutput plan_and_share(provider::Provider& provider, const PlanInput& input, SharedRead* shared) {
  if (shared == nullptr || input.refreshed) return plan_object(provider, input);
  PlanInput with_read = input;
  with_read.refreshed = refresh_and_share(provider, input.refresh, shared);
  return plan_object(provider, with_read);
}

}  // namespace pravo::runtime
