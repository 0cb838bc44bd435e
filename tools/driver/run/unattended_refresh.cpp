#include "tools/driver/run/unattended_refresh.h"

#include <algorithm>

#include "runtime/run.h"

namespace pravo::driver {

namespace {

bool has_false_condition(const runtime::Plan& plan) {
  return std::ranges::any_of(plan.checks, [](const runtime::CheckRecord& check) {
    return check.kind == runtime::CheckKind::Resource && check.status == runtime::CheckStatus::Fail;
  });
}

}  // namespace

bool restrict_unattended_refresh(Run& run, runtime::Plan& plan) {
  const Program& program = run.context().program;
  std::erase_if(plan.outputs, [&](const runtime::OutputChange& change) {
    return std::ranges::none_of(program.bodies.front()->outputs,
                                [&](const OutputInfo& output) { return program.text(output.name) == change.name; });
  });
  if (!has_false_condition(plan)) return true;
  // Drift that an apply would repair must still be recorded, so the planned values decide.
  runtime::PlanOptions options;
  options.refresh = false;
  options.policy.stops_losses = false;
  options.targets = plan.targets;
  options.excludes = plan.excludes;
  Diagnostics diags;
  if (runtime::make_plan(run.context(), run.providers(), options, plan.prior.clone(), diags).ok) return true;
  for (const Diagnostic& diagnostic : diags.all())
    if (diagnostic.severity == Severity::Error) run.diags.add(diagnostic);
  return false;
}

}  // namespace pravo::driver
