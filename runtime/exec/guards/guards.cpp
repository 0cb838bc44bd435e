#include "runtime/exec/guards/guards.h"

#include "runtime/exec/guards/data_objects.h"
#include "runtime/exec/guards/ignored_refreshes.h"
#include "runtime/exec/guards/imported_objects.h"
#include "runtime/exec/guards/lost_addresses.h"
#include "runtime/exec/guards/protection.h"
#include "runtime/exec/guards/recompressed_values.h"
#include "runtime/exec/guards/stalls.h"
#include "runtime/exec/guards/verdict_text.h"
#include "runtime/exec/plan/secrets/shared_secrets.h"

namespace pravo::runtime {

namespace {

void report_split_secrets(const FinishedPlan& with, Diagnostics& diags) {
  report_diverging_secrets(with.plan, *with.context.order, with.providers, diags);
}

struct Guard {
  void (*run)(const FinishedPlan&, Diagnostics&);
  bool is_strict = false;  // `-strict` makes its warnings errors
};

constexpr Guard kGuards[] = {
    {report_wanted_objects, true},
    {refuse_data_destroys},
    {report_unknown_data_types},
    {report_unused_allowances},
    {report_renamed_imports, true},
    {report_recompressed_values},
    {report_forgotten},
    {report_action_cycles},
    {refuse_idle_round},
    {refuse_uses_of_ignored_refreshes},
    {report_split_secrets},
};

}  // namespace

Diagnostics run_guards(const FinishedPlan& with) {
  Diagnostics out;
  for (const Guard& guard : kGuards) {
    Diagnostics found;
    guard.run(with, found);
    if (guard.is_strict && with.options.is_strict) found.set_severity(Severity::Error);
    for (const Diagnostic& d : found.all()) {
      auto added = out.add(d);
      // Its help offers `-allow-destroy`, which reads as if the apply needed that.
      if (guard.is_strict && d.severity == Severity::Warning && d.notes.empty())
        added.note({}, "this warning does not stop an apply; `-strict` does");
    }
  }
  return out;
}

}  // namespace pravo::runtime
