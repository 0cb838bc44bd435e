// Finds why a plan changes something. Without the commit of the last apply, an edit is inferred from the values.
#pragma once

#include <functional>

#include "runtime/exec/plan/parts/plan_parts.h"

namespace pravo::runtime {

// Gives each replacement its cause, and adds the explanations that the options ask for. The changes must be sorted,
// and the prior state must still have the recorded results of data sources.
void explain_changes(const PlanParts& parts, Plan& plan);
// "`var.x` is not set, and has its default"; empty for none or many.
std::string unset_text(const std::set<std::string>& variables);

}  // namespace pravo::runtime
