// What every view of a plan says beside a change: that it undoes drift, and what pre-flight checks found.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "runtime/plan/plan.h"

namespace pravo::runtime {

// Null, empty, zero or false, which many providers do not tell apart.
bool is_zero_value(const Value& value);
// Whether two values differ only in null against a zero value.
bool same_but_for_unset(const Value& a, const Value& b);

// Whether the plan changes a part that was changed outside. A value that the provider will compute says nothing.
bool overwrites_drift(const Value& recorded, const Value& found, const Value& planned);

class ChangeRemarks {
 public:
  explicit ChangeRemarks(const Plan& plan);
  // Each is one line.
  std::vector<std::string> of(const InstanceChange& change) const;

 private:
  std::map<InstanceAddress, const InstanceChange*> drift_;
  std::multimap<std::string, const PreflightResult*> findings_;
};

}  // namespace pravo::runtime
