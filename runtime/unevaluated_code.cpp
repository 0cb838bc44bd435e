#include "runtime/unevaluated_code.h"

#include <algorithm>
#include <unordered_set>

#include "ir/diagnostics/quirks.h"
#include "passes/analysis/payload_files.h"
#include "runtime/validate/validate.h"

namespace pravo::runtime {

bool UnevaluatedCode::passes_guards(const PlanOptions& options, Diagnostics& diags) {
  const PlanMode mode = mode_of(options.kind);
  FailureSearch search;
  search.only_provisioners = options.targets.empty() && options.excludes.empty() &&
                             (mode == PlanMode::Normal || (mode == PlanMode::Destroy && options.refresh));
  failures_ = find_certain_failures(context_, providers_, files_, search);
  const size_t errors = diags.error_count();
  for (const Diagnostic& failure : failures_.all())
    if (!passes::is_path_of_payload(context_.program, failure.range))
      diags.add(failure).note(
          {}, "it may be a guard, so it stops even a plan that does not need it; supply what it reads, or correct it");
  return diags.error_count() == errors;
}

bool UnevaluatedCode::accepts(const Plan& plan, Diagnostics& diags) const {
  if (failures_.empty()) return true;
  const passes::DependencyGraph& graph = context_.order->graph;
  std::unordered_set<const ProvisionerInfo*> running;
  for (const InstanceChange& change : plan.changes) {
    const passes::NodeIndex resource = graph.find(change.address.resource.static_text());
    if (resource == passes::kNoNode) continue;
    const bool creates = change.action == Action::Create || is_replace(change.action);
    // An object must not be created that its own provisioner would keep from being destroyed.
    for (const ProvisionerInfo& provisioner : graph.info(resource).provisioners)
      if (creates || (provisioner.on_destroy && is_destroy(change.action))) running.insert(&provisioner);
  }
  const auto runs = [&](const ProvisionerInfo& provisioner) { return running.contains(&provisioner); };
  Diagnostics errors = find_certain_failures(context_, providers_, files_, {true, runs});
  if (errors.has_errors()) {
    diags.append(std::move(errors));
    return false;
  }
  for (const Diagnostic& failure : failures_.all())
    report_quirk(diags, failure.range, Quirk::UnneededFailure, failure.message).address(failure.address);
  return true;
}

}  // namespace pravo::runtime
