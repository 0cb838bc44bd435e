#include "runtime/exec/guards/ignored_refreshes.h"

#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "ir/diagnostics/runtime.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

using passes::DependencyNode;
using passes::NodeIndex;

// The nodes that one or more such edges lead to.
std::vector<bool> reached_from(std::vector<NodeIndex> todo, const passes::DependencyGraph& graph,
                               std::vector<NodeIndex> DependencyNode::*edges) {
  std::vector<bool> reached(graph.size());
  while (!todo.empty()) {
    const DependencyNode& node = graph[todo.back()];
    todo.pop_back();
    for (const NodeIndex next : node.*edges) {
      if (!reached[next]) todo.push_back(next);
      reached[next] = true;
    }
  }
  return reached;
}

bool uses_its_dependencies(const InstanceChange& change) {
  return change.action != Action::NoOp && change.action != Action::Delete && change.action != Action::Forget &&
         change.reason != ActionReason::ReadBecauseCheckNested;
}

}  // namespace

void refuse_uses_of_ignored_refreshes(const FinishedPlan& with, Diagnostics& diags) {
  const Plan& plan = with.plan;
  const passes::DependencyGraph& graph = with.graph;
  std::set<std::string> ignored;
  for (const Diagnostic& d : with.of_walk.all())
    if (d.kind == diag::RefreshIgnored.kind) ignored.insert(d.address);
  if (ignored.empty() || plan.mode != PlanMode::Normal) return;
  const auto node_of = [&](const InstanceChange& change) { return graph.find(change.address.resource.static_text()); };
  // One that is replaced exists afterwards in any case.
  const auto is_doubtful = [&](const InstanceChange& change) {
    return (change.action == Action::NoOp || change.action == Action::Update) &&
           ignored.contains(change.address.to_string());
  };
  std::vector<NodeIndex> doubtful;
  for (const InstanceChange& change : plan.changes)
    if (is_doubtful(change) && node_of(change) != passes::kNoNode) doubtful.push_back(node_of(change));
  const std::vector<bool> dependents = reached_from(doubtful, graph, &DependencyNode::needed_by);
  const std::vector<bool> dependencies = reached_from(doubtful, graph, &DependencyNode::needs);
  std::vector<std::string> users;
  std::set<std::string> targets;
  for (const InstanceChange& change : plan.changes) {
    const NodeIndex node = uses_its_dependencies(change) ? node_of(change) : passes::kNoNode;
    if (node == passes::kNoNode) continue;
    if (dependents[node] || is_doubtful(change))
      users.push_back(change.address.to_string());
    else if (dependencies[node] && change.action != Action::Read)
      targets.insert("-target=" + shell_word(change.address.to_string()));
  }
  if (users.empty()) return;
  auto report = diags.emit({}, diag::RefreshNeeded, choices({}, users));
  if (!targets.empty())
    report.help(fmt::format("make the provider's configuration known first: apply with `{}`, and then without",
                            fmt::join(targets, " ")));
}

}  // namespace pravo::runtime
