// The most likely reason why a value differs from the recorded one, among the sources that it is computed from.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "runtime/exec/core/value_tracer.h"
#include "runtime/exec/plan/plan_parts.h"

namespace pravo::runtime {

// The path to one change from the change before it, or from its origin. It holds no value.
struct CauseLink {
  std::vector<TraceStep> steps;
  const InstanceChange* upstream = nullptr;
  std::string upstream_attribute{};  // that is read; empty: any
  bool is_deferral = false;          // the first step says why a data source is not read now
};

struct ChangedValue {
  ValueRef value;
  ValuePart part;
  Value before;
  Value after;
  std::string name;  // for messages: "`size` of `a.b`"
  SourceRange range;
};

// Looks at no more than `limit` values.
CauseLink find_value_cause(const PlanParts& parts, const ChangedValue& changed, size_t limit);

// In a sorted list; null if there is none for the current object.
const InstanceChange* find_change(const std::vector<InstanceChange>& changes, const InstanceAddress& address);
// Whether two objects differ in an attribute, or at all if `name` is empty.
bool differs_in(const Value& before, const Value& after, const std::string& name);

}  // namespace pravo::runtime
