// `must_allow_destroy`, `must_be_unused` and `must_be_empty`: nothing stands in the way of a destroy.
#include <algorithm>

#include "runtime/exec/core/declared_block.h"
#include "runtime/exec/preflight/checker.h"

namespace pravo::preflight {

namespace {

// Whether `create_before_destroy` makes the destroy wait for the updates of its dependents.
bool is_destroyed_last(const runtime::Plan& plan, const runtime::InstanceChange& change) {
  if (change.action != runtime::Action::Delete) return change.action == runtime::Action::CreateThenDelete;
  const runtime::InstanceObject* object = prior_object(plan, change);
  return !change.deposed.empty() || (object != nullptr && object->create_before_destroy);
}

bool has_removed_provisioners(const runtime::RunContext& context) {
  const auto has_one = [](const ModuleRefactorings& module) {
    return std::ranges::any_of(module.removed, [](const RemovedBlock& block) { return block.provisioners.valid(); });
  };
  return context.refactorings != nullptr && std::ranges::any_of(context.refactorings->modules, has_one);
}

}  // namespace

void Checker::check_protection(const Case& c, Scope& scope) {
  if (!holds(c, scope, c.rule->condition).value_or(true)) report_blocked(c, finding(c).destroy_blocked());
}

void Checker::check_unused(const Case& c) {
  const std::optional<std::string> key = c.key();
  if (!key) return;
  const runtime::InstanceChange& change = *c.inspection.change;
  const passes::DependencyGraph& graph = walk_.context.order->graph;
  Scope scope(c.inspection.subject, c.target.value);
  // The apply restores the users that a replacement deletes, if they refer to it.
  const bool restores = change.action == Action::DeleteThenCreate && walk_.context.test == nullptr &&
                        c.rule->condition && holds(c, scope, c.rule->condition).value_or(false);
  for (const Holder& user : related_.holders(*c.rule.rule, *key)) {
    if (const passes::NodeIndex node =
            restores ? runtime::declared_block(graph, user.change->address.resource) : passes::kNoNode;
        node != passes::kNoNode && graph.depends_on(node, c.inspection.node))
      continue;
    if (!user.before || is_destroy(user.change->action) || !c.is_beside(user)) continue;
    if (!user.after && is_destroyed_last(walk_.plan, change)) continue;
    return report_blocked(c, finding(c).used_by(user.change->address.to_string(), !user.after));
  }
}

void Checker::check_empty(const Case& c) {
  // A user that the plan shows is the more helpful finding.
  if (!c.inspection.findings.empty()) return;
  read_contents(c, [this, c](const std::vector<std::string>& contents) {
    const auto is_removed = [&](const std::string& key) {
      return std::ranges::any_of(related_.holders(*c.rule.rule, key),
                                 [](const Holder& one) { return one.before && !one.keeps(); });
    };
    if (std::ranges::all_of(contents, is_removed)) return record(c, Status::Passed);
    report_blocked(c, finding(c).not_empty());
  });
}

// The obstacle may be gone if the object was not read, and a provisioner may remove it.
void Checker::report_blocked(const Case& c, Diagnostic d) {
  const bool is_current = refreshed_ && !c.inspection.change->unread;
  if (!is_current || runs_provisioners()) d.severity = Severity::Warning;
  report(c, std::move(d));
}

bool Checker::runs_provisioners() { return related_.runs_provisioners() || has_removed_provisioners(walk_.context); }

}  // namespace pravo::preflight
