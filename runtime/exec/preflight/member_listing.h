// How `drift` gets the members of objects that have no attribute for them, such as the users of a group.
#pragma once

#include <string>
#include <vector>

#include "ir/program/preflight_rules.h"
#include "runtime/plan/change.h"

namespace pravo::preflight {

class MemberListing {
 public:
  virtual ~MemberListing() = default;
  virtual bool wants(const runtime::InstanceChange& object, const PreflightRule& rule) const = 0;
  // The names may be secrets.
  virtual void add(const runtime::InstanceChange& object, const PreflightRule& rule,
                   std::vector<std::string> names) = 0;
};

}  // namespace pravo::preflight
