// The state that the runs with one state key share, from its first apply to its destruction.
#pragma once

#include <memory>

#include "tools/driver/tftest/kept_state.h"
#include "tools/driver/tftest/workers.h"

namespace pravo::driver {

// For one thread at a time. It stays in memory until an apply may create something outside of it.
class TestState {
 public:
  explicit TestState(const SuiteContext& suite) : suite_(suite) {}
  // One that an earlier process has left.
  TestState(const SuiteContext& suite, std::unique_ptr<KeptState> kept, runtime::State state, StateOrigin origin,
            std::vector<std::shared_ptr<const PreparedRun>> runs);

  const runtime::State& state() const { return state_; }
  bool needs_cleanup() const;

  // `origin` is that of this run alone.
  void apply(std::shared_ptr<const PreparedRun> run, StateOrigin origin, const runtime::RunContext& context,
             provider::Registry& providers, const runtime::Plan& plan, Diagnostics& diags);
  // Destroys the objects, unless the operations are told to stop, and keeps a file of those that are left.
  CleanupReport clean_up(TestWorker& worker);

 private:
  bool keep(provider::Registry& providers, Diagnostics& diags);
  void carry_out(const runtime::RunContext& context, provider::Registry& providers, const runtime::Plan& plan,
                 Diagnostics& diags);
  void destroy(TestWorker& worker, const PreparedRun& run, Diagnostics& diags);
  bool reports_unconfirmed(Diagnostics& diags);

  const SuiteContext& suite_;
  runtime::State state_;
  std::vector<std::shared_ptr<const PreparedRun>> runs_;  // that were applied, also in part
  StateOrigin origin_;
  std::vector<Str> withheld_;  // of all those runs
  std::unique_ptr<KeptState> kept_;
};

}  // namespace pravo::driver
