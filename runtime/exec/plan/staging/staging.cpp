#include "runtime/exec/plan/staging/staging.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/preflight.h"
#include "ir/diagnostics/staging.h"
#include "runtime/exec/core/declared_block.h"
#include "runtime/exec/core/selection.h"
#include "runtime/exec/plan/staging/stages.h"

namespace pravo::runtime {

std::string Staging::address_of(const Obstacle& obstacle) const {
  if (obstacle.instance) return obstacle.instance->to_string();
  return obstacle.resource != kNoNode ? order_.graph.address(obstacle.resource)
                                      : order_.modules[obstacle.module].address;
}

bool Staging::add(const std::vector<Obstacle>& obstacles) {
  const size_t before = obstacles_.size();
  for (const Obstacle& obstacle : obstacles) obstacles_.try_emplace(address_of(obstacle), obstacle);
  return obstacles_.size() > before;
}

bool Staging::add_companions(const Plan& plan, std::span<const NameHandover> handovers, const FoundObstacles& found,
                             bool has_conflicts, Diagnostics& diags) {
  if (plan.mode != PlanMode::Normal) return false;
  Stages stages = assign_stages({order_, providers_, plan, obstacles_, handovers, found.volatile_blocks,
                                 options_.upstream != nullptr, has_conflicts, refactorings_});
  diags.append(std::move(stages.findings));
  return add(stages.later);
}

Deferrals Staging::deferrals() const {
  Deferrals out;
  for (const auto& [address, obstacle] : obstacles_)
    (obstacle.instance ? out.instances : obstacle.resource != kNoNode ? out.blocks : out.modules).push_back(address);
  if (!out.empty()) describe(out);
  return out;
}

DeferredChange Staging::describe_block(NodeIndex resource) const {
  const ResourceInfo& info = order_.graph.info(resource);
  DeferredChange change;
  change.address = order_.graph.address(resource);
  if (info.mode == ResourceMode::Data) change.action = "read";
  change.module = order_.modules[order_.graph[resource].module].address;
  change.type = order_.modules.program().text(info.type);
  change.name = order_.modules.program().text(info.name);
  change.provider = info.provider_address;
  return change;
}

void Staging::describe(Deferrals& deferrals) const {
  const DependencyGraph& graph = order_.graph;
  const Selection selection(order_, options_.targets, options_.excludes, deferrals);
  const DeferredPart& part = selection.deferred();
  const auto list = [&](DeferredChange change, const Obstacle& obstacle) {
    change.reason = obstacle.reason;
    change.why = obstacle.why;
    change.notes = obstacle.path;
    deferrals.changes.push_back(std::move(change));
  };
  for (NodeIndex n = 0; n < graph.size() && graph[n].is_resource(); ++n) {
    const ResourceMode mode = graph.info(n).mode;
    if (!part.has(n) || !selection.is_wanted(n) || (mode != ResourceMode::Managed && mode != ResourceMode::Data))
      continue;
    const std::string& origin = part.origin(n);
    const std::string address = graph.address(n);
    const Obstacle& cause = obstacles_.at(origin);
    if (address == origin || (cause.module != UINT32_MAX && address.starts_with(origin + '.')))
      list(describe_block(n), cause);
    else
      list(describe_block(n), {.why = fmt::format("it depends on `{}`, which is deferred", origin)});
  }
  for (const auto& [address, obstacle] : obstacles_) {
    const NodeIndex n = obstacle.instance ? declared_block(graph, obstacle.instance->resource) : kNoNode;
    if (!obstacle.instance || part.has(n)) continue;
    DeferredChange change = n == kNoNode ? DeferredChange() : describe_block(n);
    change.address = address;
    change.is_instance = true;
    change.module = obstacle.instance->resource.module->text();
    change.type = obstacle.instance->resource.type;
    change.name = obstacle.instance->resource.name;
    list(std::move(change), obstacle);
  }
  std::ranges::sort(deferrals.changes, {}, &DeferredChange::address);
  for (const OutputInfo& output : order_.modules.body(0).outputs)
    if (part.touches(graph.of_value(0, output.inst)))
      deferrals.outputs.emplace_back(order_.modules.program().text(output.name));
  std::ranges::sort(deferrals.outputs);
}

WalkErrors errors_of_walk(const Diagnostics& diags, const FoundObstacles& found) {
  WalkErrors out{.has_obstacles = !found.errors.empty()};
  for (size_t i = 0; i < diags.all().size(); ++i)
    if (const Diagnostic& d = diags.all()[i]; d.severity == Severity::Error && !found.errors.contains(i))
      (d.kind == diag::AlreadyExists.kind || d.kind == diag::DeferralRefused.kind ? out.has_conflicts
                                                                                  : out.has_failures) = true;
  return out;
}

}  // namespace pravo::runtime
