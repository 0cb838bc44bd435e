#include "runtime/exec/guards/guards.h"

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
};

constexpr Guard kGuards[] = {
    {report_protected_destroys}, {report_unused_allowances},
    {refuse_destroyed_imports},  {report_changed_imports},
    {report_unmatched_moves},    {report_forgotten},
    {report_module_keys},        {report_action_cycles},
    {refuse_idle_round},         {refuse_uses_of_ignored_refreshes},
    {report_split_secrets},
};

}  // namespace

Diagnostics run_guards(const FinishedPlan& with) {
  Diagnostics out;
  for (const Guard& guard : kGuards) {
    Diagnostics found;
    guard.run(with, found);
    out.append(std::move(found));
  }
  return out;
}

}  // namespace pravo::runtime
