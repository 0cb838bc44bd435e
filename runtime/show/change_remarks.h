// What every view of a plan says beside a change: that it undoes drift, what is read again after it, and what
// pre-flight checks found.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "runtime/show/published_plan.h"

namespace pravo::runtime {

class ChangeRemarks {
 public:
  explicit ChangeRemarks(const PublishedPlan& published);
  // Each is one line.
  std::vector<std::string> of(const InstanceChange& change) const;

 private:
  std::map<InstanceAddress, const InstanceChange*> drift_;
  std::multimap<std::string, std::string> findings_;
  // By replacement, and by whether they hold data.
  std::map<std::pair<std::string, bool>, std::vector<std::string>> rereads_;
};

}  // namespace pravo::runtime
