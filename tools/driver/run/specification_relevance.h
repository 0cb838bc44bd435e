// Which attributes the changes of a specification refer to, so that a plan shows only the drift that matters.
#pragma once

#include <vector>

#include "ir/program/program.h"
#include "runtime/plan/plan.h"

namespace pravo::driver {

// As query::relevant_attributes(), but from the program, since CUE's references need an evaluation. For Plan::relevant.
std::vector<RelevantAttribute> specification_relevance(const Program& program, const runtime::Plan& plan);

}  // namespace pravo::driver
