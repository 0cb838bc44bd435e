#include "tools/driver/run/predictions.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "ir/text/text.h"

namespace pravo::driver {

bool Predictions::covers(ModuleId module, InstId inst, const Value& value) {
  // Instructions that were added since belong to nobody's analysis.
  if (module.index >= facts_.tables.size() || inst.index >= facts_.tables[module.index].size()) return true;
  if (passes::predicts(facts_.trees, *program_.names, facts_.at(module, inst), value, bits_)) return true;
  std::string name = print_name(program_, module, inst);
  if (module.index != 0) name += fmt::format(" of module {}", program_.body(module).label);
  if (std::find(faults_.begin(), faults_.end(), name) == faults_.end()) faults_.push_back(std::move(name));
  return true;
}

std::vector<std::string> Predictions::take_faults() { return std::exchange(faults_, {}); }

}  // namespace pravo::driver
