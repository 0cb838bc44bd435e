// Why a value differs from the recorded one. The state has neither the earlier configuration nor its inputs, so a
// source is the cause only if the plan proves it. Otherwise all sources are candidates (docs/decisions/causes.md).
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "runtime/exec/core/value_tracer.h"
#include "runtime/exec/plan/parts/plan_parts.h"

namespace pravo::runtime {

// The path to one change from the change before it, or from its origin. It holds no value.
struct CauseLink {
  std::vector<TraceStep> steps;
  const InstanceChange* upstream = nullptr;
  std::string upstream_attribute{};  // that is read; empty: any
  bool ends_summary = false;         // the first step says more than `upstream`: a deferral, or the candidates
  bool is_certain = true;            // false: the first step lists candidates, and its location is none of them
  bool crosses_roots = false;        // a planned output of another root is among its sources
  std::string other_candidates{};    // inputs that may have changed too, although the cause is sufficient
  std::set<std::string> unset{};     // the variables among its sources that have their defaults
  bool reads_outside = false;        // a file, a data source or another root is among them
  bool is_deferral = false;          // a planned change keeps a data source from being read
  bool is_unknown = false;           // no candidate has a name
};

struct ValueDifference {
  ValueRef value;
  ValuePart part{};
  Value before{};
  Value after{};
};

struct ChangedValue {
  enum class Kind : uint8_t {
    Argument,  // the recorded value comes from a provider
    Plain,     // an output, `count` or `for_each`
    Trigger,   // only planned changes count
    Unknown,   // only the first source that is not known counts
  };
  Kind kind;
  std::vector<ValueDifference> differences;
  std::string name;  // for messages: "`size` of `a.b`"
  SourceRange range;
};

// Looks at about `limit` values.
CauseLink find_value_cause(const PlanParts& parts, const ChangedValue& changed, size_t limit);

// As far as the keys are known.
Value part_that_is_read(Value value, const ValuePart& part);
// The step of a trace for a value that passes another on. Empty for what has no name.
std::string passage(const Program& program, ValueRef value);

// In a sorted list; null if there is none for the current object.
const InstanceChange* find_change(const std::vector<InstanceChange>& changes, const InstanceAddress& address);
// Whether two objects differ in an attribute, or at all if `name` is empty.
bool differs_in(const Value& before, const Value& after, const std::string& name);

}  // namespace pravo::runtime
