#include "tools/driver/run/incremental_plan.h"

#include <utility>

#include "runtime/exec/plan/incremental/incremental.h"
#include "runtime/plan/no_op_invalidation.h"
#include "runtime/provider/schema_cache.h"

namespace pravo::driver {

bool finds_no_ops(const runtime::PlanOptions& options) {
  return options.is<runtime::ChangesPlan>() && options.refresh && !options.generate_config &&
         !options.allows_deferral && options.reading != runtime::ReadScope::Minimal;
}

std::optional<runtime::NoOpCache> open_no_op_cache(const Environment& environment, const runtime::State& state,
                                                   std::chrono::milliseconds max_age, bool create) {
  const std::string directory = provider::cache_directory(environment);
  if (directory.empty() || state.lineage.empty()) return std::nullopt;
  runtime::NoOpCache cache(directory, state.lineage, state.serial, max_age);
  return create || cache.has_file() ? std::optional(std::move(cache)) : std::nullopt;
}

runtime::PlanResult plan_with_cache(const runtime::RunContext& context, provider::Registry& providers,
                                    runtime::PlanOptions options, runtime::State prior, runtime::NoOpCache& cache,
                                    const std::function<std::optional<runtime::State>()>& read_again,
                                    Diagnostics& diags) {
  // Drift that goes on and on is found faster by reading everything.
  constexpr int kMostReusingRounds = 5;
  runtime::IncrementalRound round{cache, options.reading == runtime::ReadScope::Incremental && !cache.empty()};
  round.scouts = round.reuses && context.order->uses.any() && context.order->policy != passes::EphemeralPolicy::Eager;
  if (finds_no_ops(options)) options.incremental = &round;
  for (int number = 1;; ++number) {
    Diagnostics found;
    runtime::PlanResult result = runtime::make_plan(context, providers, options, std::move(prior), found);
    const bool is_disproved = round.reuses && result.plan && runtime::has_lost_remote_object(*result.plan);
    if (is_disproved) cache.clear();
    round.again |= is_disproved && result.plan->unread > 0;
    if (!std::exchange(round.again, false) || context.stopping()) {
      if (result.plan) runtime::invalidate_after_plan(cache, *result.plan, finds_no_ops(options));
      diags.append(std::move(found));
      return result;
    }
    result = {};
    std::optional<runtime::State> state = read_again();
    if (!state) return result;
    prior = std::move(*state);
    round.scouts = false;
    round.reuses = !is_disproved && number < kMostReusingRounds;
  }
}

}  // namespace pravo::driver
