#include "tools/driver/tftest/run_execution.h"

#include <algorithm>

#include "ir/diagnostics/runtime.h"
#include "ir/diagnostics/testing.h"
#include "runtime/expressions.h"
#include "runtime/plan/planned_state.h"
#include "runtime/show/publication.h"
#include "tools/driver/tftest/inspection.h"

namespace pravo::driver {

namespace {

std::vector<InstId> observed_values(const PreparedRun& run) {
  std::vector<InstId> out;
  for (const OutputInfo& output : run.module->program().body(ModuleId(0)).outputs) out.push_back(output.inst);
  for (const LoweredAssertion& assertion : run.module->run(*run.run).assertions) {
    out.push_back(assertion.condition);
    out.push_back(assertion.message);
  }
  return out;
}

// A check that could not read its data source has only the provider's warning.
void report_silent_checks(const std::vector<runtime::CheckRecord>& records, Diagnostics& diags) {
  for (const runtime::CheckRecord& record : records)
    for (const runtime::CheckObject& object : record.objects) {
      if (record.kind != runtime::CheckKind::Check || object.status != runtime::CheckStatus::Fail) continue;
      if (std::ranges::any_of(diags.all(), [&](const Diagnostic& d) { return d.address == object.address; })) continue;
      diags.emit({}, diag::CheckFailed, object.address, "cannot read the data that the check depends on")
          .address(object.address);
    }
}

// A failure while planning leaves nothing to apply, even if it is expected.
void report_failed_plan(const PreparedRun& run, Diagnostics found, Diagnostics& out) {
  for (const ExpectedFailure& expected : run.expected)
    if (std::ranges::any_of(found.all(), [&](const Diagnostic& d) {
          return d.severity == Severity::Error && is_failure_of(d, expected);
        }))
      out.emit(expected.range, diag::ExpectedFailureInPlan, expected.address);
  out.append(std::move(found));
}

// The apply evaluates the checks again, and only its result counts.
Diagnostics without_failed_checks(const Diagnostics& diags) {
  Diagnostics out;
  for (const Diagnostic& diagnostic : diags.all())
    if (diagnostic.kind != diag::CheckFailed.kind) out.add(diagnostic);
  return out;
}

// An object whose postcondition failed has no value in the walk, so that nothing is built on it. But it exists, or is
// planned, and assertions may look at it.
void inspect_failed_objects(const PreparedRun& run, const runtime::RunContext& context, provider::Registry& providers,
                            const runtime::State& state, const runtime::Plan* plan, Inspection& inspection) {
  const runtime::State planned = plan == nullptr ? runtime::State() : runtime::planned_state(*plan);
  runtime::Expressions recorded(context, providers, plan == nullptr ? state : planned, {}, plan);
  Inspection again = inspect_run(recorded.interpreter(), run.module->run(*run.run), plan == nullptr);
  again.outputs = std::move(inspection.outputs);
  inspection = std::move(again);
}

bool is_failed_postcondition(const Diagnostic& diagnostic) {
  return diagnostic.cause == DiagnosticCause::Postcondition;
}

void judge_run(const PreparedRun& run, const Diagnostics& found, std::optional<Inspection>& inspection,
               RunOutcome& out) {
  const std::vector<ExpectedFailure> missing = drop_expected(found, run.expected, out.diags);
  const bool failed = out.diags.has_errors();
  if (failed) out.plan.reset();
  const bool interrupted = std::ranges::count(found.all(), diag::Interrupted.kind, &Diagnostic::kind) > 0;
  if (!interrupted)
    for (const ExpectedFailure& expected : missing)
      out.diags.emit(expected.range, diag::ExpectedFailureMissing, expected.address);
  if (failed || !inspection || (run.run->plan_only && !missing.empty())) return;
  out.status = std::max(inspection->status, missing.empty() ? TestStatus::Pass : TestStatus::Fail);
  out.diags.append(std::move(inspection->diags));
  out.failed = std::move(inspection->failed);
  out.outputs = std::move(inspection->outputs);
}

}  // namespace

RunOutcome execute_run(TestWorker& worker, const std::shared_ptr<const PreparedRun>& run, StateOrigin origin,
                       TestState& state) {
  const bool applies = !run->run->plan_only;
  // The apply of a refresh evaluates nothing.
  const bool plan_decides = !applies || run->run->refresh_only;
  runtime::TestHooks hooks;
  runtime::RunContext context = worker.context(*run, hooks);
  std::optional<Inspection> inspection;
  auto inspect_next = [&] {
    hooks.observed = observed_values(*run);
    hooks.inspect = [&](runtime::Interpreter& interpreter) {
      if (!inspection) inspection = inspect_run(interpreter, run->module->run(*run->run), applies);
    };
  };

  RunOutcome out;
  if (!worker.validate(*run, context, out.diags)) return out;
  Diagnostics found;
  if (plan_decides) inspect_next();
  if (applies) context.preflight = run->module->name_rules();
  runtime::PlanOptions options = run->options;
  options.traces_secrets = worker.is_verbose();
  runtime::PlanResult planned = runtime::make_plan(context, worker.providers(), options, state.state().clone(), found);
  if (options.traces_secrets && planned.plan) runtime::find_redactions(*planned.plan, worker.providers());
  if (applies && planned.plan) {
    worker.created().judge_creates(*planned.plan, found);
    worker.created().guard_unknown_names(*planned.plan);
    planned.ok &= !found.has_errors();
  }
  if (!applies) {
    if (planned.plan) report_silent_checks(planned.plan->checks, found);
    if (inspection) found.append(std::move(inspection->checks));
    out.plan = std::move(planned.plan);
  } else if (planned.ok) {
    if (!plan_decides) found = without_failed_checks(found);
    inspect_next();
    state.apply(run, std::move(origin), context, worker.providers(), *planned.plan, found);
    worker.created().judge_creates(*planned.plan, found);
    report_silent_checks(state.state().checks, found);
    out.applied = true;
  } else {
    report_failed_plan(*run, std::move(found), out.diags);
    return out;
  }
  if (inspection && inspection->status == TestStatus::Error &&
      std::ranges::any_of(found.all(), is_failed_postcondition))
    inspect_failed_objects(*run, context, worker.providers(), state.state(), out.plan.get(), *inspection);
  judge_run(*run, found, inspection, out);
  return out;
}

}  // namespace pravo::driver
