#include "runtime/exec/guards/guards.h"

#include "runtime/exec/guards/data_objects.h"
#include "runtime/exec/guards/ignored_refreshes.h"
#include "runtime/exec/guards/imported_objects.h"
#include "runtime/exec/guards/lost_addresses.h"
#include "runtime/exec/guards/protection.h"
#include "runtime/exec/guards/recompressed_values.h"
#include "runtime/exec/guards/removed_members.h"
#include "runtime/exec/guards/stalls.h"
#include "runtime/exec/guards/verdict_text.h"
#include "runtime/exec/plan/secrets/shared_secrets.h"

namespace pravo::runtime {

namespace {

void report_split_secrets(const FinishedPlan& with, Diagnostics& diags) {
  refuse_diverging_secrets(with.plan, *with.context.order, with.providers, diags);
}

constexpr void (*kGuards[])(const FinishedPlan&, Diagnostics&) = {
    report_unknown_data_types, report_unused_allowances, report_recompressed_values,       report_forgotten,
    report_action_cycles,      refuse_idle_round,        refuse_uses_of_ignored_refreshes, report_split_secrets,
};

}  // namespace

std::vector<Hazard> find_hazards(const FinishedPlan& with) {
  const std::vector<Verdict> verdicts = judge_destroys(with);
  std::vector<Hazard> out;
  add_objections(with, verdicts, out);
  add_losses(with, verdicts, out);
  if (with.of_walk.has_errors()) return out;
  add_renamed_imports(with, out);
  add_removed_members(with, out);
  add_forgotten_in_destroy(with, out);
  return out;
}

Diagnostics run_guards(const FinishedPlan& with) {
  Diagnostics out;
  for (const auto guard : kGuards) guard(with, out);
  return out;
}

std::vector<Hazard> hazards_of_destroys(const Plan& plan, const Diagnostic& finding, Hazard::Sign sign) {
  std::map<std::string_view, Stake> stakes;
  for (const Hazard& hazard : plan.review.hazards)
    if (hazard.is_loss()) stakes.emplace(hazard.address, hazard.stake);
  std::vector<Hazard> out;
  for (const InstanceChange& change : plan.changes) {
    if (!is_destroy(change.action) || change.address.resource.mode != ResourceMode::Managed) continue;
    Hazard& hazard = out.emplace_back(hazard_of(change.address, Stake::None, finding, "if the destroy is intended"));
    if (const auto found = stakes.find(hazard.address); found != stakes.end()) hazard.stake = found->second;
    hazard.sign = sign;
    hazard.group = diagnostic_id(finding.kind);
  }
  return out;
}

}  // namespace pravo::runtime
