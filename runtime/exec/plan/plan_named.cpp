// What `-target` and `-exclude` name has to be there: with a typo in an address, a run would change what was to be
// left alone.
#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "runtime/exec/plan/plan_walk.h"

namespace pravo::runtime {

// Of names alone, before anything is read. False: there is nothing to plan.
bool PlanWalk::find_named() {
  if (plan_.is_invoke()) return true;  // see ActionPlanner::finish()
  const size_t errors = diags_.error_count();
  for (const TargetAddress& option : selection_.named())
    if (!selection_.is_known(option, plan_.prior)) report_unnamed(option, {});
  return diags_.error_count() == errors;
}

// Of keys, when the instances are known: those of the state, and those that the configuration has now.
void PlanWalk::find_named_instances() {
  if (plan_.is_invoke()) return;
  for (const TargetAddress& option : selection_.named()) {
    if (!option.has_keys() || !selection_.is_known(option, plan_.prior)) continue;
    std::vector<InstanceAddress> instances;
    for (const StateResource* resource : plan_.prior.address_order())
      if (option.touches(resource->address.static_text()))
        for (const StateInstance& instance : resource->instances)
          instances.push_back({resource->address, instance.key});
    bool all_known = true;
    for (NodeIndex n = 0; !on_demand_ && n < graph_.size() && graph_[n].is_resource(); ++n) {
      if (!option.touches(graph_.address(n))) continue;
      // Left out as a whole, for another reason: nobody asked for its instances.
      all_known &= selection_.includes(n);
      for (uint32_t m = 0; m < instances_.module_count(); ++m) {
        ModuleInstance& module = interpreter_.module(m);
        if (module.static_module != graph_[n].module || !instances_.has_module(m)) continue;
        for (uint32_t row = 0; row < instances_.group(module, graph_[n].resource).rows.size(); ++row)
          instances.push_back(address(module, graph_[n].resource, row));
      }
    }
    const bool found = std::any_of(instances.begin(), instances.end(),
                                   [&](const InstanceAddress& instance) { return option.contains(instance); });
    // Where there is no instance at all, an exclude leaves nothing to chance.
    if (found || !all_known || (instances.empty() && !selection_.has_targets())) continue;
    report_unnamed(option, instances);
  }
}

void PlanWalk::report_unnamed(const TargetAddress& option, const std::vector<InstanceAddress>& instances) {
  auto report = selection_.has_targets() ? diags_.emit({}, diag::TargetUnmatched, option.to_string())
                                         : diags_.emit({}, diag::ExcludeUnmatched, option.to_string());
  std::vector<std::string> there;
  for (const InstanceAddress& instance : instances) {
    const std::vector<ModulePath::Step>& steps = instance.resource.module->steps();
    const auto depth = static_cast<std::ptrdiff_t>(option.module->steps().size());
    there.push_back(option.whole_module ? ModulePath({steps.begin(), steps.begin() + depth}).text()
                                        : instance.to_string());
  }
  if (!there.empty()) report.note({}, "available addresses: " + choices(option.to_string(), std::move(there)));
}

}  // namespace pravo::runtime
