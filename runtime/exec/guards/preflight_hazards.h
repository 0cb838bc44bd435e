// The warnings of pre-flight checks that stop a plan: a create that overwrites data, and with `-strict` all of them.
#pragma once

#include "runtime/exec/guards/finished_plan.h"

namespace pravo::runtime {

// A check that the apply repeats, or that could not be made, stays a warning. So does an intended takeover.
void judge_preflight_warnings(std::span<const NameHandover> handovers, const PreflightSettings* rules, Plan& plan,
                              Diagnostics& diags);

}  // namespace pravo::runtime
