#include "runtime/exec/plan/parts/pending_changes.h"

#include <algorithm>
#include <utility>

#include <llvm/ADT/DenseSet.h>

namespace pravo::runtime {

PendingChanges::PendingChanges(const Order& order, const State& prior, InstanceTable& instances, IsOrphan is_orphan)
    : order_(order),
      prior_(prior),
      instances_(instances),
      is_orphan_(std::move(is_orphan)),
      changed_(order.graph.size()),
      affected_(order.graph.size()) {}

void PendingChanges::add(NodeIndex resource) {
  changed_[resource] = true;
  if (!affected_[resource]) mark_dependents(resource);
}

void PendingChanges::mark_dependents(NodeIndex first) {
  for (std::vector<NodeIndex> todo{first}; !todo.empty();) {
    const NodeIndex n = todo.back();
    todo.pop_back();
    if (affected_[n]) continue;
    affected_[n] = true;
    todo.insert(todo.end(), order_.graph[n].needed_by.begin(), order_.graph[n].needed_by.end());
  }
}

// As in Terraform, the objects of a module whose call was removed belong to no other module.
void PendingChanges::index_state() {
  std::unordered_map<std::string_view, NodeIndex> modules;
  for (uint32_t m = 0; m < order_.modules.size(); ++m)
    if (const NodeIndex whole = order_.graph.whole_of(m); whole != kNoNode)
      modules.emplace(order_.modules[m].address, completed_.emplace_back(whole));
  recorded_.emplace();
  for (const StateResource* resource : prior_.address_order()) {
    const ResourceAddress& address = resource->address;
    if (address.mode != ResourceMode::Managed) continue;
    if (const NodeIndex n = order_.graph.find_or_match(address.static_text(), address.type); n != kNoNode)
      (*recorded_)[n].push_back(resource);
    else if (const auto around = modules.find(address.module->static_text()); around != modules.end())
      (*recorded_)[around->second].push_back(resource);
  }
}

void PendingChanges::find_orphans(NodeIndex node) {
  const auto found = recorded_->find(node);
  if (found == recorded_->end()) return;
  for (const StateResource* resource : found->second)
    for (const StateInstance& instance : resource->instances)
      if (instance.current && is_orphan_({resource, &instance})) orphans_[node].push_back({resource, &instance});
  if (orphans_.contains(node)) mark_dependents(node);
}

bool PendingChanges::defers(NodeIndex reader, const ModuleInstance& module, bool conditions,
                            std::vector<Orphan>& orphans) {
  const DependencyGraph& graph = order_.graph;
  const DependencyGraph::Awaited* awaited = graph.awaited(reader);
  if (awaited == nullptr && !conditions) return false;
  if (!recorded_) index_state();
  for (const NodeIndex node : std::exchange(completed_, {})) find_orphans(node);
  // Within its own module, it depends only on the same instance of that.
  const auto changes = [&](NodeIndex n) {
    const bool is_beside = graph[n].module == module.static_module;
    if (changed_[n] && (!is_beside || instances_.group(module, graph[n].resource).changed)) return true;
    if (const auto found = orphans_.find(n); found != orphans_.end())
      std::ranges::copy_if(found->second, std::back_inserter(orphans), [&](const Orphan& orphan) {
        return !is_beside || *orphan.resource->address.module == *module.path;
      });
    return false;
  };
  if (!conditions && std::ranges::any_of(awaited->resources, changes)) return true;
  llvm::DenseSet<NodeIndex> seen;
  for (std::vector<NodeIndex> todo = conditions ? graph[reader].needs : awaited->sources; !todo.empty();) {
    const NodeIndex n = todo.back();
    todo.pop_back();
    if (!affected_[n] || !seen.insert(n).second) continue;
    if (changes(n)) return true;
    todo.insert(todo.end(), graph[n].needs.begin(), graph[n].needs.end());
  }
  return false;
}

}  // namespace pravo::runtime
