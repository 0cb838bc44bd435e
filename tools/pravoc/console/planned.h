// The plan that `console -plan` evaluates expressions against.
#pragma once

#include "tools/pravoc/console/expressions.h"

namespace pravo::cli {

// It plans as `plan` does, and saves nothing. After errors it returns what could be planned, as Terraform does.
Planner console_planner(const ExpressionOptions& options, Session& session);

}  // namespace pravo::cli
