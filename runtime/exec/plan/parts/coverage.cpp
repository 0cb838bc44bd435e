#include "runtime/exec/plan/parts/coverage.h"

#include "ir/program/cue_addresses.h"
#include "runtime/exec/core/declared_block.h"
#include "runtime/exec/core/dependency_scope.h"

namespace pravo::runtime {

const StateResource* Coverage::record_of(const Task& task) {
  ModuleInstance& module = *task.module;
  const uint32_t resource = task.item;
  // A specification's records can move while the walk finds their paths.
  if (with_.has_paths) return with_.plan.prior.find(with_.walk.address(module, resource, task.row).resource);
  if (state_of_.size() <= module.index) state_of_.resize(module.index + 1);
  std::vector<const StateResource*>& of_module = state_of_[module.index];
  if (of_module.empty()) {
    const ModuleBody& body = module.body();
    of_module.resize(body.resources.size());
    for (uint32_t r = 0; r < body.resources.size(); ++r) {
      ResourceAddress address;
      address.module = module.path;
      address.mode = body.resources[r].mode;
      address.type = with_.context.program.text(body.resources[r].type);
      address.name = with_.context.program.text(body.resources[r].name);
      of_module[r] = with_.plan.prior.find(address);
    }
  }
  return of_module[resource];
}

NodeIndex Coverage::declared_for(const ResourceAddress& address) const { return declared_block(with_.graph, address); }

bool Coverage::includes(const InstanceAddress& recorded) const {
  if (!with_.selection.active()) return true;
  if (with_.plan.mode == PlanMode::Destroy) return with_.selection.destroys(recorded);
  // Deferred objects are read like orphans, which a refresh does not destroy.
  if (with_.is_refresh() && recorded.resource.mode == ResourceMode::Managed && !with_.plan.is_limited()) return true;
  // A resource that is left out has not got its keys, so its instances must not pass for orphans.
  if (with_.has_paths && with_.graph.find(recorded.resource.name) == kNoNode)
    for (const NodeIndex n : with_.graph.matching(recorded.resource.name))
      if (!with_.selection.includes(n)) return false;
  if (with_.has_paths && !superseded_path(recorded.resource.name).empty()) {
    // It goes whenever its successor comes.
    const NodeIndex successor = declared_for(recorded.resource);
    if (successor == kNoNode) return with_.selection.names(recorded);
    return with_.selection.has_targets() ? with_.selection.names(recorded) || with_.selection.includes(successor)
                                         : with_.selection.names(recorded) && with_.selection.includes(successor);
  }
  return with_.selection.includes_orphan(with_.graph.find(recorded.resource.static_text()), recorded);
}

bool Coverage::is_used_outside(const ResourceAddress& resource) {
  if (!used_outside_) {
    used_outside_.emplace();
    with_.plan.prior.for_each([&](const StateResource& other) {
      for (const StateInstance& instance : other.instances)
        if (instance.current && instance.current->dependencies && !includes({other.address, instance.key}))
          for (const Str& name : *instance.current->dependencies)
            used_outside_->insert(scoped_dependency(*other.address.module, name.view()));
    });
  }
  return used_outside_->contains(resource.to_string()) ||
         used_outside_->contains(in_any_instance(resource.static_text()));
}

void Coverage::verify(size_t object_count) const {
  PlanFacts facts;
  facts.object_count = object_count;
  facts.is_selected = [&](const InstanceAddress& where) { return includes(where) && !postponed_.contains(where); };
  std::unordered_map<std::string_view, ModuleInstance*> modules;
  facts.is_configured = [&](const InstanceAddress& where) {
    for (auto m = static_cast<uint32_t>(modules.size()); m < with_.interpreter.module_count(); ++m)
      modules.emplace(with_.interpreter.module(m).path->text(), &with_.interpreter.module(m));
    const NodeIndex n = with_.graph.find(where.resource.static_text());
    const auto found = modules.find(where.resource.module->text());
    if (n == kNoNode || found == modules.end() || with_.walk.is_overridden(*found->second)) return false;
    const InstId expand = with_.graph.info(n).expand;
    if (!expand.valid() || with_.graph.has_pattern(n)) return where.key.is_none();
    const Domain& domain = found->second->domains[found->second->layout->domain_of_expand(expand)].domain;
    return domain.find(where.key) < domain.rows;
  };
  verify_plan(with_.plan, facts, with_.diags);
}

}  // namespace pravo::runtime
