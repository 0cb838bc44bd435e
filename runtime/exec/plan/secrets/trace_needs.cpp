#include "runtime/exec/plan/secrets/trace_needs.h"

#include <algorithm>

#include "passes/analysis/secret_sources.h"

namespace pravo::runtime {

bool needs_trace(const PlanParts& parts) {
  const RunContext& context = parts.context;
  if (parts.options.traces_secrets) return true;
  if (!context.secret_sources || (!parts.options.records_secrets && parts.diags.empty() && !parts.plan.shows_values()))
    return false;
  // Only the configuration tells which values are public in an object that has no record.
  if (parts.is_destroy() || passes::may_have_secrets(context.program, context.secret_sources())) return true;
  passes::SecretMarker marker(context.program, &context.secret_sources());
  const ModuleBody& root = context.program.body(ModuleId(0));
  for (const RootVariable& input : context.variables)
    if (const auto declared = std::ranges::find(root.variables, input.name, &VariableInfo::name);
        declared != root.variables.end() && any(marker(root, declared->inst, {}, input.value).deep_marks()))
      return true;
  return std::ranges::any_of(parts.plan.changes,
                             [](const InstanceChange& change) { return any(change.after.deep_marks()); });
}

}  // namespace pravo::runtime
