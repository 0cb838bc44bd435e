// Plan and apply, for the command line: compiled program in, plan or new state out. Nothing is printed here; what
// happens is told to an observer as it happens.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "runtime/backend/state_writer.h"
#include "runtime/exec/core/run_context.h"
#include "runtime/exec/providers/provider_schemas.h"
#include "runtime/state/registry_schemas.h"
#include "runtime/support/cipher.h"

namespace pravo::runtime {

// What providers have to know of a run; all of it may be left out where they are only asked for their schemas.
struct ProviderSurroundings {
  std::string directory = ".";
  SourceCompiler* compiler = nullptr;
  const std::atomic<int>* stop = nullptr;  // as in RunContext
  provider::RunLog* log = nullptr;
  Environment environment = {};
  // Gives the cipher for the states that data sources read, which may be null. It is asked when the first one is read.
  std::function<std::shared_ptr<const Cipher>()> remote_cipher = {};
  Dialect dialect = Dialect::NotChosen;
  bool passes_inputs = false;  // `environment` has no ephemeral input, so providers may see the others
  // Whether terraform_data has the `store` block. It is asked on each use, because the state is read later.
  std::function<bool()> stores = {};
};
// The providers that this program has built in, and those that are installed.
provider::Registry make_registry(const ProviderSurroundings& around);
inline provider::Registry make_registry(const RunContext& context) {
  return make_registry(ProviderSurroundings{context.directory,
                                            context.compiler,
                                            context.stop,
                                            context.log,
                                            context.environment,
                                            {},
                                            context.program.dialect});
}

struct PlanResult {
  bool ok = false;  // no errors were reported
  bool interrupted = false;
  std::unique_ptr<Plan> plan;  // also with errors, as far as it got; null when it did not start
};

// Plans from `prior`, the state as it was read.
PlanResult make_plan(const RunContext& context, provider::Registry& providers, const PlanOptions& options, State prior,
                     Diagnostics& diags);

// Carries out a plan. The program must be that of the plan, see check_apply().
ApplyResult apply_plan(const RunContext& context, provider::Registry& providers, const Plan& plan, StateWriter& writer,
                       Diagnostics& diags);

// Whether a saved plan may be applied: it was made of this configuration and with these providers, for this workspace
// and state, and the variables are as planned. On success `variables` are those to apply with: the plan's, and the
// ephemeral ones given.
bool check_apply(const RunContext& context, const provider::Registry& providers, const Plan& plan, const State& current,
                 std::vector<RootVariable>& variables, Diagnostics& diags);

}  // namespace pravo::runtime
