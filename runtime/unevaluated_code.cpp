#include "runtime/unevaluated_code.h"

#include <algorithm>
#include <unordered_set>

#include "ir/diagnostics/quirks.h"
#include "runtime/validate.h"

namespace pravo::runtime {

namespace {

bool is_in_conditional(const Program& program, SourceRange part) {
  for (const auto& body : program.bodies)
    for (InstId id(0); id.index < body->insts.size(); ++id.index) {
      const SourceRange whole = body->range(id);
      if (body->inst(id).kind == OpKind::Cond && whole.file == part.file && whole.begin < part.end &&
          part.begin < whole.end)
        return true;
    }
  return false;
}

}  // namespace

bool UnevaluatedCode::passes_guards(const PlanOptions& options, Diagnostics& diags) {
  const PlanMode mode = mode_of(options.kind);
  FailureSearch search;
  search.only_provisioners = options.targets.empty() && options.excludes.empty() &&
                             (mode == PlanMode::Normal || (mode == PlanMode::Destroy && options.refresh));
  failures_ = find_certain_failures(context_, providers_, files_, search);
  if (failures_.empty()) return true;
  search.without_guards = true;
  const Diagnostics unguarded = find_certain_failures(context_, providers_, files_, search);
  const size_t errors = diags.error_count();
  for (const Diagnostic& failure : failures_.all())
    if (std::ranges::count(unguarded.all(), failure.range, &Diagnostic::range) == 0 ||
        is_in_conditional(context_.program, failure.range))
      diags.add(failure).note({},
                              "it may be a guard, so it stops every plan; `pravoc explain not-portable` has the rule");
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
