// What every view of a plan says beside a change: that it undoes drift, and what pre-flight checks found.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "runtime/plan/plan.h"

namespace pravo::runtime {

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
