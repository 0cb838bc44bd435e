#include "tools/driver/run/incremental_plan.h"

#include <utility>

#include "runtime/exec/plan/incremental.h"

namespace pravo::driver {

runtime::PlanResult plan_with_cache(const runtime::RunContext& context, provider::Registry& providers,
                                    runtime::PlanOptions options, runtime::State prior, runtime::NoOpCache& cache,
                                    const std::function<std::optional<runtime::State>()>& read_again,
                                    Diagnostics& diags) {
  // Drift that goes on and on is found faster by reading everything.
  constexpr int kMostReusingRounds = 5;
  runtime::IncrementalRound round{cache, options.reading == runtime::ReadScope::Incremental && !cache.empty()};
  round.scouts = round.reuses && context.order->uses.any() && context.order->policy != passes::EphemeralPolicy::Eager;
  options.incremental = &round;
  for (int number = 1;; ++number) {
    Diagnostics found;
    runtime::PlanResult result = runtime::make_plan(context, providers, options, std::move(prior), found);
    if (!std::exchange(round.again, false) || context.stopping()) {
      diags.append(std::move(found));
      return result;
    }
    result = {};
    std::optional<runtime::State> state = read_again();
    if (!state) return result;
    prior = std::move(*state);
    round.scouts = false;
    round.reuses = number < kMostReusingRounds;
  }
}

}  // namespace pravo::driver
