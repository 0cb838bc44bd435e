#include "runtime/show/change_remarks.h"

#include <algorithm>

#include "runtime/show/diff.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

bool is_zero_value(const Value& value) {
  return value.is_null() || (value.is_compound() && value.length() == 0) ||
         (value.kind() == ValueKind::String && value.as_string().empty()) ||
         (value.kind() == ValueKind::Bool && !value.as_bool()) || value.equals_raw(Value::number(0));
}

bool same_but_for_unset(const Value& a, const Value& b) {
  if (a.is_null() || b.is_null()) return is_zero_value(a) && is_zero_value(b);
  if (!a.is_compound() || a.kind() != b.kind())
    return same_value(a.without_deep_marks(MarkSet::Sensitive), b.without_deep_marks(MarkSet::Sensitive));
  return (!a.is_keyed() || std::ranges::equal(a.keys().all(), b.keys().all())) &&
         std::ranges::equal(a.elements(), b.elements(), same_but_for_unset);
}

bool overwrites_drift(const Value& recorded, const Value& found, const Value& planned) {
  if (planned.is_unknown() || same_but_for_unset(recorded, found) || same_but_for_unset(found, planned)) return false;
  if (!recorded.is_keyed() || !found.is_keyed() || !planned.is_keyed()) return true;
  const auto overwrites = [&](const Str& key) {
    const auto at = [&](const Value& side) { return side.find(key) != nullptr ? *side.find(key) : Value(); };
    return overwrites_drift(at(recorded), at(found), at(planned));
  };
  return std::ranges::any_of(recorded.keys().all(), overwrites) || std::ranges::any_of(found.keys().all(), overwrites);
}

ChangeRemarks::ChangeRemarks(const Plan& plan) {
  for (const InstanceChange& change : plan.drift)
    if (change.deposed.empty()) drift_.emplace(change.address, &change);
  for (const PreflightResult& result : plan.preflight.checks)
    if (result.status == PreflightStatus::Failed || result.status == PreflightStatus::Warned)
      findings_.emplace(result.address, &result);
}

std::vector<std::string> ChangeRemarks::of(const InstanceChange& change) const {
  std::vector<std::string> out;
  if (!change.deposed.empty()) return out;
  if (const auto found = drift_.find(change.address); found != drift_.end()) {
    const InstanceChange& drift = *found->second;
    if (drift.action == Action::Delete && change.action == Action::Create)
      out.emplace_back("the object in the state no longer exists");
    if (drift.action == Action::Update && change.after.is_keyed() &&
        overwrites_drift(drift.before, drift.after, change.after))
      out.emplace_back("undoes a change that was made outside of this configuration");
  }
  if (findings_.empty()) return out;
  for (auto [at, end] = findings_.equal_range(change.address.to_string()); at != end; ++at)
    out.push_back(visible_line("pre-flight: " + at->second->message));
  return out;
}

}  // namespace pravo::runtime
