#include "runtime/exec/guards/lost_addresses.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "runtime/exec/plan/moves/moves.h"

namespace pravo::runtime {

std::vector<CalledModule> modules_around(const FinishedPlan& with, const ResourceAddress& resource) {
  const StaticModules& modules = with.context.order->modules;
  std::vector<CalledModule> out;
  ModulePath parent;
  uint32_t module = 0;
  for (const ModulePath::Step& step : resource.module->steps()) {
    const ModuleBody& body = modules.body(module);
    const auto call = std::ranges::find_if(
        body.calls, [&](const ModuleCallInfo& one) { return with.context.program.text(one.name) == step.name; });
    if (call == body.calls.end()) break;
    out.push_back({parent, step, &*call, key_kind(body, call->expand)});
    parent = parent.child(step.name, step.key);
    module = modules[module].children[static_cast<size_t>(call - body.calls.begin())];
    if (module == UINT32_MAX) break;
  }
  return out;
}

void report_forgotten(const FinishedPlan& with, Diagnostics& diags) {
  std::vector<std::string> names;
  for (const InstanceChange& change : with.plan.changes)
    if (is_forget(change.action)) names.push_back(change.address.to_string());
  if (names.empty()) return;
  const size_t count = names.size();
  diags.emit({}, diag::ObjectsForgotten, count == 1 ? "an object" : fmt::format("{} objects", count),
             name_some(std::move(names)));
}

void add_forgotten_in_destroy(const FinishedPlan& with, std::vector<Hazard>& out) {
  const auto failed = std::ranges::find_if(with.of_walk.all(), [](const Diagnostic& d) {
    return d.kind == diag::ConditionFailed.kind && d.address.starts_with("output.");
  });
  if (with.plan.mode != PlanMode::Destroy || failed == with.of_walk.all().end()) return;
  for (const InstanceChange& change : with.plan.changes) {
    if (change.action != Action::Forget || declared_block(with.graph, change.address.resource) != kNoNode) continue;
    Diagnostics found;
    found.emit({}, diag::ObjectsForgotten, "an object", fmt::format("`{}`", change.address.to_string()))
        .address(change.address.to_string())
        .help(fmt::format("the precondition of `{}` does not allow that; if a move is under way, finish it first, or "
                          "destroy from a commit before it",
                          failed->address));
    out.emplace_back(hazard_of(change.address, Stake::None, found.all().front(), "to leave the object")).sign =
        Hazard::Sign::Contradiction;
  }
}

// Modules do not move by themselves when `count` comes or goes, as resources do. Nobody should lose them unawares.
void object_for_module_keys(const FinishedPlan& with, std::span<Verdict> verdicts) {
  for (Verdict& verdict : verdicts) {
    if (verdict.destroy->reason != ActionReason::DeleteBecauseNoModule) continue;
    for (const CalledModule& module : modules_around(with, verdict.destroy->address.resource)) {
      const bool gets_key = module.step.key.is_none() && module.keys == InstanceKey::Kind::Number;
      const bool loses_key = module.step.key == InstanceKey::at(0) && module.keys == InstanceKey::Kind::None;
      if (!gets_key && !loses_key) continue;
      const ModulePath now = module.parent.child(module.step.name, gets_key ? InstanceKey::at(0) : InstanceKey::none());
      verdict.objections.push_back({.kind = Objection::Kind::ModuleKey,
                                    .range = module.call->range,
                                    .address = now.text(),
                                    .old_module = module.text()});
      break;
    }
  }
}

}  // namespace pravo::runtime
