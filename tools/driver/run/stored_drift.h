// An apply stores what its plan has read, so a later read no longer shows that it was changed outside.
#pragma once

#include <string>
#include <vector>

#include "passes/order/dependencies.h"
#include "runtime/plan/plan.h"

namespace pravo::driver {

// An object that differs from its record, or for which the state has stored drift.
struct DriftedObject {
  const runtime::InstanceChange* planned;
  const runtime::InstanceChange* drift;  // null if it equals its record
  runtime::StoredDrift stored;           // without the attributes that the plan no longer changes

  const Value& recorded() const { return drift == nullptr ? planned->before : drift->before; }
};

// Whether the object lies in the checkout, and so is missing from a new one.
inline bool is_local_file(const runtime::InstanceChange& change) {
  return change.provider.find("/hashicorp/local\"") != std::string::npos;
}

// Only those that stay configured.
std::vector<DriftedObject> drifted_objects(const runtime::Plan& plan);
// What the apply of this plan starts with. `directory` is that of the root.
runtime::DriftRecord drift_to_record(const runtime::Plan& plan, const passes::DependencyGraph& graph,
                                     const std::string& directory);

}  // namespace pravo::driver
