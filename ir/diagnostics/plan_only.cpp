#include "ir/diagnostics/plan_only.h"

#include <algorithm>
#include <iterator>

#include "ir/diagnostics/load.h"
#include "ir/diagnostics/runtime.h"

namespace pravo {

namespace {

constexpr DiagnosticKind kRefusedByPlan[] = {
    diag::MovedStillDeclared.kind, diag::RemovedStillDeclared.kind, diag::MovedToItself.kind,
    diag::AmbiguousMove.kind,      diag::CollidingMoves.kind,       diag::MoveCycle.kind,
};

}  // namespace

bool is_refused_by_plan(DiagnosticKind kind) {
  return std::find(std::begin(kRefusedByPlan), std::end(kRefusedByPlan), kind) != std::end(kRefusedByPlan);
}

bool is_refused_by_plan(std::string_view id) {
  return std::ranges::any_of(kRefusedByPlan, [&](DiagnosticKind kind) { return diagnostic_id(kind) == id; });
}

}  // namespace pravo
