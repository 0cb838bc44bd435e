// Evaluates the configuration before a destroy is planned, so that its validations and errors can stop the destroy, and
// providers are configured from current values (docs/decisions/evaluation-before-destroy.md).
#pragma once

#include <memory>
#include <set>

#include <llvm/ADT/DenseSet.h>

#include "runtime/exec/walk/walk.h"
#include "runtime/plan/plan_builder.h"
#include "runtime/state/apply_moves.h"

namespace pravo::runtime {

// What the plan of the destroy need not do again.
struct PreDestroy {
  llvm::DenseSet<const InstanceObject*> refreshed;  // of the prior state
  llvm::DenseSet<const InstanceObject*> unchanged;  // an ordinary plan would leave them alone
  std::set<InstanceAddress> read;                   // data sources
  std::shared_ptr<SharedProviders> providers;
  std::set<std::pair<DiagnosticKind, std::string>> unknown_expansions;  // their errors, with the addresses
};

// Records what it reads in the prior state and the drift of the plan. It removes no managed object, and plans no
// change. Without a refresh, it evaluates only the assertions of a specification.
PreDestroy evaluate_before_destroy(const RunContext& context, provider::Registry& providers,
                                   std::span<const passes::MoveStatement> moves, const MoveRecord& moved,
                                   const PlanOptions& options, PlanBuilder& builder, Diagnostics& diags);

}  // namespace pravo::runtime
