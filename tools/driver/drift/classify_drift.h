// Which of the changes that were made outside of a configuration concern it (docs/reference/drift.md).
#pragma once

#include <vector>

#include "runtime/exec/core/order.h"
#include "tools/driver/review/review.h"
#include "tools/driver/run/member_rules.h"

namespace pravo::driver {

// An attribute with members that no resource of its root manages. It is drift unless other roots manage them all.
struct GainedMembers {
  std::vector<Member> members;
  ReviewChange row;
  bool is_listed = false;  // it may have been there at the last apply, so it is no change if it is managed
};

struct ClassifiedDrift {
  std::vector<ReviewChange> drift;
  std::vector<ReviewChange> others;   // an object may be in both, with different attributes
  std::vector<GainedMembers> gained;  // in neither of the two yet
};

struct DriftContext {
  const runtime::State& stored;  // before the plan
  const MemberRules& rules;
  const ManagedMembers& managed;
  std::vector<std::string> exclusions;
  std::string directory;
  bool has_own_files = false;  // the state lies in this checkout, so its local files were generated here
};

// Of a normal plan whose secrets were traced.
ClassifiedDrift classify_drift(const runtime::Plan& plan, const runtime::Order& order,
                               runtime::RegistrySchemas& schemas, const DriftContext& context);
// Whether an exclusion covers the attribute or, if that is empty, the whole object.
bool is_excluded_from_drift(const DriftContext& context, const runtime::InstanceChange& change,
                            std::string_view attribute);
// Of one attribute or, if that is empty, of a deleted object.
ReviewChange drift_row(const runtime::Plan& plan, const InstanceAddress& address, const std::string& attribute,
                       std::string line);
// Joins it with the row of the same object, if there is one. Without `adds_lines`, an attribute gets one diff.
void add_drift_row(std::vector<ReviewChange>& rows, ReviewChange row, bool adds_lines = false);

}  // namespace pravo::driver
