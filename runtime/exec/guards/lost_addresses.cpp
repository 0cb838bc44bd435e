#include "runtime/exec/guards/lost_addresses.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "runtime/exec/plan/moves/moves.h"

namespace pravo::runtime {

void report_forgotten(const FinishedPlan& with, Diagnostics& diags) {
  std::vector<std::string> names;
  for (const InstanceChange& change : with.plan.changes)
    if (is_forget(change.action)) names.push_back(change.address.to_string());
  if (names.empty()) return;
  const size_t count = names.size();
  diags.emit({}, diag::ObjectsForgotten, count == 1 ? "an object" : fmt::format("{} objects", count),
             name_some(std::move(names)));
}

// Modules do not move by themselves when `count` comes or goes, as resources do. Nobody should lose them unawares.
void object_for_module_keys(const FinishedPlan& with, std::span<Verdict> verdicts) {
  const StaticModules& modules = with.context.order->modules;
  for (Verdict& verdict : verdicts) {
    const InstanceChange& change = *verdict.destroy;
    if (change.reason != ActionReason::DeleteBecauseNoModule) continue;
    ModulePath before;
    uint32_t module = 0;
    for (const ModulePath::Step& step : change.address.resource.module->steps()) {
      const ModuleBody& body = modules.body(module);
      auto call = std::find_if(body.calls.begin(), body.calls.end(),
                               [&](const ModuleCallInfo& c) { return with.context.program.text(c.name) == step.name; });
      if (call == body.calls.end()) break;
      const InstanceKey::Kind kind = key_kind(body, call->expand);
      const bool gets_key = step.key.is_none() && kind == InstanceKey::Kind::Number;
      const bool loses_key = step.key == InstanceKey::at(0) && kind == InstanceKey::Kind::None;
      if (gets_key || loses_key) {
        std::string now = before.child(step.name, gets_key ? InstanceKey::at(0) : InstanceKey::none()).text();
        std::string old = before.child(step.name, step.key).text();
        verdict.objections.push_back({.kind = Objection::Kind::ModuleKey,
                                      .range = call->range,
                                      .address = std::move(now),
                                      .old_module = std::move(old)});
        break;
      }
      before = before.child(step.name, step.key);
      module = modules[module].children[static_cast<size_t>(call - body.calls.begin())];
      if (module == UINT32_MAX) break;
    }
  }
}

}  // namespace pravo::runtime
