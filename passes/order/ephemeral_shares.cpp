#include "passes/order/ephemeral_shares.h"

#include <algorithm>
#include <unordered_set>
#include <vector>

#include "ir/program/walk.h"

namespace pravo::passes {

namespace {

bool has(const std::vector<NodeIndex>& sorted, NodeIndex node) {
  return std::binary_search(sorted.begin(), sorted.end(), node);
}

}  // namespace

EphemeralShares::Share EphemeralShares::of(NodeIndex user, NodeIndex ephemeral) {
  // Terraform's way has users of users wait for each other, whichever they are.
  if (eager_ || graph_[user].module != graph_[ephemeral].module) return Share::All;
  auto [at, added] = known_.try_emplace({user, ephemeral}, Share::All);
  if (!added) return at->second;
  if (comes_from_outside(ephemeral)) return Share::All;
  const Share share = is_named_by_key(user, ephemeral) ? Share::Key : Share::Module;
  return known_[{user, ephemeral}] = share;
}

// Whether the arguments of its own module may bring it along: then that of another instance of the module.
bool EphemeralShares::comes_from_outside(NodeIndex ephemeral) {
  auto [at, added] = from_outside_.try_emplace(ephemeral, false);
  if (!added) return at->second;
  const StaticModule& module = modules_[graph_[ephemeral].module];
  if (module.parent == UINT32_MAX) return false;
  bool found = false;
  for (const auto& [name, argument] : modules_.body(module.parent).calls[module.call].args)
    found = found || has(uses_.of_value(module.parent, argument), ephemeral);
  return from_outside_[ephemeral] = found;
}

// Whether the user's block names it by `each.key` or `count.index` of its own, and in no other way.
bool EphemeralShares::is_named_by_key(NodeIndex user, NodeIndex ephemeral) {
  const uint32_t m = graph_[user].module;
  const ModuleBody& body = modules_.body(m);
  const ResourceInfo& info = graph_.info(user);
  const InstId wanted = graph_.info(ephemeral).inst;
  const InstId expand = graph_.info(ephemeral).expand;
  // Of a number and a text that spells it the keys differ.
  if (!info.expand.valid() || !expand.valid() || body.inst(info.expand).kind != body.inst(expand).kind) return false;
  if (has(uses_.of_depends_on(graph_.explicit_dependencies(user), m), ephemeral)) return false;

  std::vector<InstId> todo{info.expand};
  auto add = [&](InstId inst) {
    if (inst.valid()) todo.push_back(inst);
  };
  for (uint32_t operand : body.operand_indexes(info.inst)) add(InstId(operand));
  for (InstId condition : info.conditions)
    for (uint32_t operand : body.operand_indexes(condition)) add(InstId(operand));
  for (InstId trigger : info.replace_triggered_by) add(trigger);
  add(info.provider_key);
  for (const ProvisionerInfo& provisioner : info.provisioners) {
    add(provisioner.config);
    add(provisioner.connection);
  }
  std::unordered_set<uint32_t> seen;
  while (!todo.empty()) {
    const InstId id = todo.back();
    todo.pop_back();
    if (id == info.inst || !seen.insert(id.index).second) continue;
    const OpKind kind = body.inst(id).kind;
    if (kind == OpKind::At && body.operand(id, 0) == wanted) {
      const InstId key = body.operand(id, 1);
      if (body.inst(key).kind == OpKind::Key && body.operand(key, 0) == info.expand) continue;
      return false;
    }
    if (id == wanted) return false;
    // What has a name is the same for all instances of the user.
    if (kind == OpKind::Local || kind == OpKind::Variable || kind == OpKind::ModuleOut ||
        kind == OpKind::ModuleInstance || kind == OpKind::Provider || kind == OpKind::Resource ||
        kind == OpKind::Data || kind == OpKind::Ephemeral) {
      if (has(uses_.of_value(m, id), ephemeral)) return false;
      continue;
    }
    for_each_dependency(body, id, [&](InstId part, DependencyKind) { todo.push_back(part); });
  }
  return true;
}

}  // namespace pravo::passes
