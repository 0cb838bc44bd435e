// The half of Run that applies a plan, and first checks that a saved one fits.
#include <fmt/format.h>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/exec/apply/account_check.h"
#include "runtime/exec/plan/secrets/shared_secrets.h"
#include "runtime/plan/no_op_invalidation.h"
#include "runtime/plan/plan_file.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/preflight.h"
#include "tools/driver/run/incremental_plan.h"
#include "tools/driver/run/run.h"
#include "tools/driver/run/stored_drift.h"
#include "tools/driver/run/unconfirmed_creates.h"

namespace pravo::driver {

bool Run::accept_saved_plan(const SavedPlan& saved) {
  // Only now is it known whether the configuration accepts a plan that is not encrypted.
  if (!saved.plain_start.empty() && !runtime::decrypted(saved.plain_start, saved.file, plan_cipher(), diags))
    return false;
  const runtime::Plan& plan = saved.plan;
  if (plan.backend_digest != backend_digest()) {
    diags.emit({}, diag::PlanOfOtherState)
        .help("it was made for another backend or workspace; run `pravoc plan` again with this state");
    return false;
  }
  if (plan.local_state != local_state_of(plan.workspace) && settings_.state_path.empty()) {
    diags.emit({}, diag::PlanOfOtherState)
        .help(fmt::format("it was made for `{}`; run `pravoc init` with the same `-backend-config`",
                          printable(plan.local_state)));
    return false;
  }
  const std::optional<runtime::State> current = read_state();
  warn_of_unconfirmed(unconfirmed_, plan, *state_, diags);
  refuse_second_creates(unconfirmed_, plan, diags);
  std::vector<runtime::RootVariable> variables;
  if (!current || !runtime::check_apply(*context_, *providers_, plan, *current, variables, diags) || !is_safe(plan) ||
      !satisfies_policies(plan))
    return false;
  context_->variables = std::move(variables);
  context_->hidden_outputs = plan.hidden_outputs;
  preflight_.mode = settings_.preflight.value_or(plan.preflight.mode);
  if (preflight_.mode != PreflightMode::Off)
    add_rules_for_state(*compilation_, settings_.directory, plan.prior, preflight_);
  runtime::warn_of_diverging_secrets(plan, *context_->order, *providers_, diags);
  // The warnings come before the changes that they are about.
  return runtime::check_accounts(*context_, *providers_, plan, diags) && report();
}

runtime::ApplyRecords Run::records_for(const runtime::Plan& plan) const {
  const runtime::DeploymentRecord& last = plan.prior.applies.deployment;
  const bool keeps_deployment = purpose_.operation == RunOperation::Recover ||
                                (last.is_finished && !plan.applyable() && settings_.deployment.empty());
  return {keeps_deployment ? last : runtime::DeploymentRecord{settings_.deployment, false, deployment_key_},
          purpose_.operation == RunOperation::Recover || purpose_.operation == RunOperation::Import
              ? plan.prior.applies.drift
              : drift_to_record(plan, context_->order->graph, root_directory())};
}

runtime::ApplyResult Run::apply(const runtime::Plan& plan) {
  // Not earlier: with a record, the plan would take the backend for initialized.
  record_local_backend();
  // After a refresh, an import or a targeted apply, objects that the earlier tags have made are still there.
  const bool records_tags = plan.mode == runtime::PlanMode::Normal && (!plan.partial() || !tags_.has_precedent);
  context_->tags = records_tags ? tags_.given : tags_.stored;
  context_->tags_are_new = context_->tags != tags_.stored;
  context_->applies = records_for(plan);
  context_->applies.write_only_key = write_only_key_.to_store(encryption_.state.get(), plan);
  const std::unique_ptr<runtime::StateWriter> writer =
      runtime::make_state_writer(*state_, *schemas_, context_->environment, plan.settled);
  // A saved plan has no `max_age`, so expiry is left to the next plan.
  std::optional<runtime::NoOpCache> cache =
      open_no_op_cache(context_->environment, plan.prior, std::chrono::milliseconds::max(), /*create=*/false);
  if (cache) report_cache_error(cache->suspend());
  runtime::ApplyResult result = runtime::apply_plan(*context_, *providers_, plan, *writer, diags);
  hide_secrets_of(plan);
  if (cache && result.ok && !is_recovered_) {
    runtime::invalidate_after_apply(*cache, plan, result.state);
    report_cache_error(cache->save(result.state.serial));
  }
  result.ok = result.ok && conclude_unconfirmed(unconfirmed_, plan, *state_, diags);
  if (result.ok && plan.mode != runtime::PlanMode::RefreshOnly && !plan.partial() &&
      purpose_.operation == RunOperation::Apply)
    state_->settle_takeover();
  return result;
}

}  // namespace pravo::driver
