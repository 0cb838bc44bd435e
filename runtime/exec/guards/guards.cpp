#include "runtime/exec/guards/guards.h"

#include "ir/diagnostics/preflight.h"
#include "runtime/exec/guards/ignored_refreshes.h"
#include "runtime/exec/guards/imported_objects.h"
#include "runtime/exec/guards/lost_addresses.h"
#include "runtime/exec/guards/protection.h"
#include "runtime/exec/guards/stalls.h"
#include "runtime/exec/guards/unmatched_moves.h"
#include "runtime/exec/plan/secrets/shared_secrets.h"

namespace pravo::runtime {

namespace {

void report_split_secrets(const FinishedPlan& with, Diagnostics& diags) {
  report_diverging_secrets(with.plan, *with.context.order, with.providers, diags);
}

struct Guard {
  void (*run)(const FinishedPlan&, Diagnostics&);
  bool is_strict = false;    // `-strict` makes its warnings errors
  bool is_fallback = false;  // an earlier error says more
};

constexpr Guard kGuards[] = {
    {report_protected_destroys, true},
    {report_protected_contents, true},
    {report_unused_allowances},
    {refuse_destroyed_imports, true},
    {report_changed_imports, true},
    {report_unmatched_moves, true},
    {report_forgotten},
    {report_module_keys, true},
    {report_action_cycles},
    {refuse_idle_round},
    {refuse_uses_of_ignored_refreshes},
    {report_split_secrets},
    {.run = refuse_missing_moves, .is_fallback = true},
};

}  // namespace

Diagnostics run_guards(const FinishedPlan& with) {
  Diagnostics out;
  for (const Guard& guard : kGuards) {
    if (guard.is_fallback && out.has_errors()) continue;
    Diagnostics found;
    guard.run(with, found);
    if (guard.is_strict && with.options.is_strict) found.set_severity(Severity::Error);
    out.append(std::move(found));
  }
  return out;
}

void fail_preflight_warnings(const PlanOptions& options, Plan& plan, Diagnostics& diags) {
  if (plan.preflight.mode != PreflightMode::Error) return;
  for (PreflightResult& result : plan.preflight.checks) {
    if (result.status != PreflightStatus::Warned) continue;
    if (const auto address = plan.addresses().parse_instance(result.address);
        address && options.allows_destroy(*address))
      continue;
    result.status = PreflightStatus::Failed;
    diags.set_severity(Severity::Error, [&](const Diagnostic& d) {
      return d.address == result.address && (d.message == result.message || d.kind == diag::AlreadyExists.kind);
    });
  }
}

}  // namespace pravo::runtime
