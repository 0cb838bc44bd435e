// What makes a destroy and a create candidates for one object under a new address.
#pragma once

#include <tuple>

#include "runtime/plan/change.h"

namespace pravo::runtime {

inline bool can_move(const InstanceChange& change) {
  return change.action == Action::Delete && change.deposed.empty() && !change.has_moved();
}

// The scope within which a name identifies an object.
using NameScope = std::tuple<std::string_view, InstanceKey, std::string_view>;
inline NameScope name_scope(const InstanceChange& change) {
  return {change.provider, change.provider_key, change.address.resource.type};
}

}  // namespace pravo::runtime
