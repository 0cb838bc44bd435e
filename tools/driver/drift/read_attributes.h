// The attributes of resources that the planned changes are computed from.
#pragma once

#include <set>
#include <string_view>
#include <tuple>
#include <vector>

#include "runtime/exec/core/order.h"
#include "runtime/plan/plan.h"

namespace pravo::driver {

// It follows the program backwards from each changed argument and output, and does not tell instances apart.
class ReadAttributes {
 public:
  ReadAttributes(const runtime::Order& order, const runtime::Plan& plan);

  bool has(const runtime::InstanceChange& object, std::string_view attribute) const;

 private:
  // A value of a static module, and the attribute that is taken from it or its elements; empty: all of it.
  using Use = std::tuple<uint32_t, uint32_t, std::string_view>;

  void add(uint32_t module, InstId id, std::string_view attribute = {});
  void add_change(const runtime::InstanceChange& change);
  void follow(uint32_t module, InstId id, std::string_view attribute);

  const runtime::Order& order_;
  std::set<Use> seen_;
  std::vector<Use> pending_;
};

}  // namespace pravo::driver
