// Plans with the cache of no-ops, and again for as long as a record has not done in place of its object.
#pragma once

#include <functional>
#include <optional>

#include "runtime/plan/no_op_cache.h"
#include "runtime/run.h"

namespace pravo::driver {

// A walk changes its state, so `read_again` gives another copy, or nothing after an error.
runtime::PlanResult plan_with_cache(const runtime::RunContext& context, provider::Registry& providers,
                                    runtime::PlanOptions options, runtime::State prior, runtime::NoOpCache& cache,
                                    const std::function<std::optional<runtime::State>()>& read_again,
                                    Diagnostics& diags);

}  // namespace pravo::driver
