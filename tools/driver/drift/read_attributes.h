// The attributes of resources that the planned changes are computed from.
#pragma once

#include <set>
#include <string_view>
#include <tuple>

#include "passes/analysis/sources.h"
#include "runtime/exec/core/order.h"
#include "runtime/plan/plan.h"

namespace pravo::driver {

// It follows the program backwards from each changed argument and output, and does not tell instances apart.
class ReadAttributes {
 public:
  ReadAttributes(const runtime::Order& order, const runtime::Plan& plan);

  bool has(const runtime::InstanceChange& object, std::string_view attribute) const;

 private:
  void add_change(const runtime::InstanceChange& change);
  bool visit(const passes::ValuePart& part);

  const runtime::Order& order_;
  passes::Slice slice_{order_.modules, passes::Slice::Reach::Decisions};
  // The static module and instruction of a resource, and an attribute; empty: all of them.
  std::set<std::tuple<uint32_t, uint32_t, std::string_view>> read_;
};

}  // namespace pravo::driver
