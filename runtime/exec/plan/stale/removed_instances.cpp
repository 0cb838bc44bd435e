#include "runtime/exec/plan/stale/removed_instances.h"

#include "ir/program/walk.h"
#include "runtime/exec/core/declared_block.h"

namespace pravo::runtime {

RemovedInstances::RemovedInstances(const PlanParts& parts) {
  for (const InstanceChange& change : parts.plan.changes) {
    const InstanceAddress& address = change.address;
    if (change.action != Action::Delete ||
        (!parts.has_paths && declared_block(parts.graph, address.resource) == kNoNode))
      continue;
    const AddressInWalk found = find_in_walk(parts.interpreter, parts.graph, address);
    if (found.instance.module != nullptr || found.expansions.empty()) continue;
    const ValueRef expansion = found.expansions.back();
    const InstanceKey& key = found.last_key(address);
    removed_[{std::string(expansion.module->path->text()), expansion.inst.index}].emplace(
        key.kind == InstanceKey::Kind::Number ? std::to_string(key.number) : std::string(key.text.view()), address);
  }
}

const InstanceAddress* RemovedInstances::read_by(ValueTracer& tracer, const ValueTracer::Step& step) const {
  const auto [module, id, row] = step.value;
  const OpKind kind = step.value.instruction().kind;
  if (kind != OpKind::At && kind != OpKind::Collect) return nullptr;
  const ModuleBody& body = module->body();
  const auto removed = removed_.find({std::string(module->path->text()), body.inst(body.operand(id, 0)).domain.index});
  if (removed == removed_.end()) return nullptr;

  std::optional<std::string> key = step.part.keys.empty() ? std::nullopt : step.part.keys.front();
  if (kind == OpKind::At) key = tracer.key_text({module, body.operand(id, 1), row});
  for (uint32_t at = step.user; at != ValueTracer::kNoUser; at = tracer.step(at).user) {
    const ValueTracer::Step& user = tracer.step(at);
    const Inst& inst = user.value.instruction();
    // The instances that stay keep their keys.
    if (inst.kind == OpKind::Key || is_expand(inst.kind)) return nullptr;
    // One element of a loop's result is taken to come from the instance with that key.
    const bool is_loop = inst.kind == OpKind::ForObject || inst.kind == OpKind::Splat;
    if (!key && is_loop && !user.part.keys.empty()) key = user.part.keys.front();
  }
  const auto one = key ? removed->second.find(*key) : removed->second.begin();
  return one == removed->second.end() ? nullptr : &one->second;
}

}  // namespace pravo::runtime
