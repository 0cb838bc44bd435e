#include "runtime/exec/apply/created_first.h"

#include <algorithm>

#include "ir/program/walk.h"

namespace pravo::runtime {

bool CreatedFirst::has(NodeIndex resource, const InstanceKey& key) {
  if (!graph_.create_before_destroy(resource)) return false;
  if (key.is_none() || graph_.info(resource).create_before_destroy) return true;
  if (!known_) find_uses();
  known_ = true;
  if (whole_[resource]) return true;
  auto named = named_.find(resource);
  return named != named_.end() && named->second.contains(key);
}

void CreatedFirst::find_uses() {
  whole_.assign(graph_.size(), false);
  scopes_.assign(modules_.size(), false);
  for (uint32_t m = 0; m < modules_.size(); ++m) seen_.emplace_back(modules_.body(m).insts.size(), false);
  for (uint32_t m = 0; m < modules_.size(); ++m)
    for (uint32_t r = 0; r < modules_.body(m).resources.size(); ++r) {
      if (!graph_.create_before_destroy(graph_.resource(m, r))) continue;
      const ResourceInfo& info = modules_.body(m).resources[r];
      self_ = {m, info.inst};
      add_resource(m, info);
      if (ConfigIndex config = configs_.of_resource(m, r); config != kNoConfig)
        add(configs_[config].module, configs_[config].inst);
      while (!todo_.empty()) {
        const Use use = todo_.back();
        todo_.pop_back();
        if (use == self_ || seen_[use.module][use.inst.index]) continue;
        seen_[use.module][use.inst.index] = true;
        visit(use);
      }
    }
  seen_.clear();
  outputs_.clear();
}

// Everything that a resource needs, as DependencyGraph has it.
void CreatedFirst::add_resource(uint32_t module, const ResourceInfo& info) {
  const ModuleBody& body = modules_.body(module);
  add(module, body.operand(info.inst, 0));
  add(module, info.expand);
  add(module, info.provider_key);
  for (InstId condition : info.conditions)
    for (uint32_t operand : body.operand_indexes(condition)) add(module, InstId(operand));
  for (InstId trigger : info.replace_triggered_by) add(module, trigger);
  for (const ProvisionerInfo& provisioner : info.provisioners) {
    add(module, provisioner.config);
    add(module, provisioner.connection);
  }
  add_after(module, info.after);
  add_scope(module);
}

// What everything in a module needs: the expansions of its call and of those around it, and what they wait for.
void CreatedFirst::add_scope(uint32_t module) {
  while (modules_[module].parent != UINT32_MAX && !scopes_[module]) {
    scopes_[module] = true;
    const uint32_t parent = modules_[module].parent;
    const ModuleCallInfo& call = modules_.body(parent).calls[modules_[module].call];
    add(parent, call.expand);
    add_after(parent, call.after);
    module = parent;
  }
}

// What a depends_on names: of a module all that is in it.
void CreatedFirst::add_after(uint32_t module, std::span<const InstId> after) {
  const std::vector<ModuleCallInfo>& calls = modules_.body(module).calls;
  for (InstId inst : after) {
    auto call = std::find_if(calls.begin(), calls.end(),
                             [&](const ModuleCallInfo& c) { return c.inst == inst || c.object == inst; });
    if (call == calls.end()) {
      add(module, inst);
      continue;
    }
    std::vector<uint32_t> inside{modules_[module].children[static_cast<size_t>(call - calls.begin())]};
    while (!inside.empty()) {
      const uint32_t m = inside.back();
      inside.pop_back();
      if (m == UINT32_MAX) continue;
      for (uint32_t r = 0; r < modules_.body(m).resources.size(); ++r) whole_[graph_.resource(m, r)] = true;
      inside.insert(inside.end(), modules_[m].children.begin(), modules_[m].children.end());
    }
  }
}

void CreatedFirst::visit(const Use& use) {
  const ModuleBody& body = modules_.body(use.module);
  const Inst& inst = body.inst(use.inst);
  if (resource_of(body, use.inst) != nullptr) {
    whole_[graph_.resource(use.module, inst.payload)] = true;
    return;
  }
  if (names_instance(use)) return;
  const StaticModule& module = modules_[use.module];
  if (inst.kind == OpKind::Variable) {
    if (module.parent == UINT32_MAX) return;
    const ModuleCallInfo& call = modules_.body(module.parent).calls[module.call];
    const NameId name(inst.payload);
    auto argument = std::lower_bound(call.args.begin(), call.args.end(), name,
                                     [](const auto& arg, NameId wanted) { return arg.first < wanted; });
    if (argument != call.args.end() && argument->first == name) add(module.parent, argument->second);
    return;
  }
  if (inst.kind == OpKind::ModuleInstance || inst.kind == OpKind::ModuleOut) {
    const bool whole = inst.kind == OpKind::ModuleInstance;
    const uint32_t child = module.children[whole ? inst.payload : body.inst(body.operand(use.inst, 0)).payload];
    if (child == UINT32_MAX) return;
    add_scope(child);
    if (!whole) add(child, output(child, NameId(inst.payload)));
    return;
  }
  for_each_dependency(body, use.inst, [&](InstId part, DependencyKind kind) {
    if (kind == DependencyKind::After)
      add_after(use.module, {&part, 1});
    else
      add(use.module, part);
  });
  if (const OutputInfo* info = inst.kind == OpKind::Output ? output_of(body, use.inst) : nullptr)
    for (InstId condition : info->preconditions)
      for (uint32_t operand : body.operand_indexes(condition)) add(use.module, InstId(operand));
}

// `a[1]`, `a["k"]`: an instance by a key that is written out, and not the whole resource.
bool CreatedFirst::names_instance(const Use& use) {
  const ModuleBody& body = modules_.body(use.module);
  if (body.inst(use.inst).kind != OpKind::At) return false;
  const InstId named = body.operand(use.inst, 0);
  const InstId key = body.operand(use.inst, 1);
  if (resource_of(body, named) == nullptr || body.inst(key).kind != OpKind::Const) return false;
  if (is_enabled_switch(body, body.inst(named).domain)) return false;
  const Value& value = body.constant(key);
  InstanceKey instance;
  if (value.kind() == ValueKind::String) {
    instance = InstanceKey::named(value.as_str());
  } else if (value.kind() == ValueKind::Number) {
    std::optional<int64_t> number = value.as_number().to_int64();
    if (!number || *number < 0) return false;
    instance = InstanceKey::at(static_cast<uint64_t>(*number));
  } else {
    return false;
  }
  named_[graph_.resource(use.module, body.inst(named).payload)].insert(std::move(instance));
  return true;
}

// The output of a module; its outputs are looked up by name once for all calls.
InstId CreatedFirst::output(uint32_t module, NameId name) {
  auto [found, added] = outputs_.try_emplace(modules_[module].body.index);
  if (added)
    for (const OutputInfo& info : modules_.body(module).outputs) found->second.emplace(info.name, info.inst);
  auto output = found->second.find(name);
  return output == found->second.end() ? InstId() : output->second;
}

}  // namespace pravo::runtime
