// Finds the destroys and creates of a plan that are one object under a new address.
#pragma once

#include <map>
#include <string>

#include "runtime/exec/guards/finished_plan.h"

namespace pravo::runtime {

// As ReviewRecord::renames.
std::map<std::string, std::string> find_renames(const FinishedPlan& with);

}  // namespace pravo::runtime
