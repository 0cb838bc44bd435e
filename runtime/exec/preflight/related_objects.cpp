#include "runtime/exec/preflight/related_objects.h"

#include <algorithm>

namespace pravo::preflight {

using runtime::Action;

// An unknown id is taken for that of the only new object of this type among the dependencies.
const RelatedObjects::Change* RelatedObjects::new_parent(const std::string& type, const Change& child) {
  const passes::NodeIndex node = node_of(child);
  const Change* parent = nullptr;
  for (const Change* other : of_type(type)) {
    if ((other->action != Action::Create && !is_replace(other->action)) || !depends_on(node, *other)) continue;
    // The graph does not tell the instances of a module apart.
    ResourceAddress beside_child = other->address.resource;
    beside_child.module = child.address.resource.module;
    if (order_.graph[node_of(*other)].module == order_.graph[node].module && beside_child != other->address.resource)
      continue;
    if (parent != nullptr) return nullptr;
    parent = other;
  }
  return parent;
}

passes::NodeIndex RelatedObjects::node_of(const Change& change) {
  const ResourceAddress& resource = change.address.resource;
  const auto [found, fresh] = nodes_.try_emplace(&change);
  if (fresh) found->second = order_.graph.find_or_match(resource.static_text(), resource.type);
  return found->second;
}

bool RelatedObjects::reaches(passes::NodeIndex source, passes::NodeIndex dependent) {
  if (source == passes::kNoNode || dependent == passes::kNoNode) return false;
  std::vector<bool>& reached = dependents_[source];
  if (!reached.empty()) return reached[dependent];
  reached.resize(order_.graph.size());
  std::vector<passes::NodeIndex> todo{source};
  while (!todo.empty()) {
    const passes::NodeIndex node = todo.back();
    todo.pop_back();
    for (const passes::NodeIndex next : order_.graph[node].needed_by) {
      if (!reached[next]) todo.push_back(next);
      reached[next] = true;
    }
  }
  return reached[dependent];
}

const std::unordered_set<passes::NodeIndex>& RelatedObjects::provisioned() {
  if (provisioned_) return *provisioned_;
  provisioned_.emplace();
  for (const Change& change : plan_.changes) {
    if (change.action == Action::NoOp) continue;
    const passes::NodeIndex node = node_of(change);
    if (node == passes::kNoNode) continue;
    const bool provisions = change.action != Action::Update && !order_.graph.info(node).provisioners.empty();
    if (provisions || !order_.graph.triggered_actions(node).empty()) provisioned_->insert(node);
  }
  return *provisioned_;
}

bool RelatedObjects::follows_provisioner(passes::NodeIndex node) {
  return std::ranges::any_of(provisioned(), [&](passes::NodeIndex source) { return reaches(source, node); });
}

}  // namespace pravo::preflight
