// The types whose objects hold data or keys (docs/reference/safeguards.md#objects-that-hold-data).
#pragma once

#include <string_view>

#include "runtime/exec/core/run_context.h"

namespace pravo::runtime {

bool holds_data(std::string_view type, const PlanOptions& options);

}  // namespace pravo::runtime
