// Which outputs a module takes from a data source that reads another state.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "runtime/exec/core/order.h"

namespace pravo::runtime {

struct SelectedOutputs {
  std::set<std::string, std::less<>> names;
  bool has_computed_name = false;
  bool is_whole = false;       // the configuration does more with the outputs than to select some
  bool is_enumerated = false;  // it, or a module that it passes them to, asks which ones exist

  bool may_include(std::string_view name) const { return is_whole || has_computed_name || names.contains(name); }
};

SelectedOutputs selected_outputs(const Program& program, const ModuleBody& body, InstId data);
SelectedOutputs selected_outputs(const Order& order, const ResourceAddress& reader);

}  // namespace pravo::runtime
