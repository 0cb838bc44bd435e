#include "runtime/exec/core/recorded_dependencies.h"

#include <algorithm>

#include <llvm/ADT/DenseSet.h>

#include "ir/program/cue_addresses.h"

namespace pravo::runtime {

namespace {

void sort_unique_nodes(std::vector<NodeIndex>& nodes) {
  std::sort(nodes.begin(), nodes.end());
  nodes.erase(std::unique(nodes.begin(), nodes.end()), nodes.end());
}

}  // namespace

bool RecordedDependencies::has_objects(NodeIndex resource) {
  const ResourceInfo& info = graph_.info(resource);
  if (info.mode != ResourceMode::Managed) return false;
  if (applied_ == nullptr || (graph_[resource].module == 0 && !info.expand.valid())) return true;
  if (with_objects_.empty()) {
    with_objects_.resize(graph_.size());
    for (const InstanceChange& change : applied_->changes) {
      const NodeIndex n = graph_.find(change.address.resource.static_text());
      if (n != kNoNode && !change.after.is_null()) with_objects_[n] = true;
    }
  }
  return with_objects_[resource];
}

std::vector<NodeIndex> RecordedDependencies::nearest_resources(NodeIndex node) {
  std::vector<NodeIndex> out;
  llvm::DenseSet<NodeIndex> seen;
  for (std::vector<NodeIndex> todo = graph_[node].needs; !todo.empty();) {
    const NodeIndex n = closures_[todo.back()].shortcut;
    todo.pop_back();
    if (!graph_.involves_resources(n) || !seen.insert(n).second) continue;
    if (graph_[n].is_resource())
      out.push_back(n);
    else
      todo.insert(todo.end(), graph_[n].needs.begin(), graph_[n].needs.end());
  }
  const auto records = [this](NodeIndex n) { return has_objects(n); };
  for (const NodeIndex nearest : std::vector(out))
    if (nearest != node && !records(nearest))
      std::ranges::copy_if(closures_[nearest].nodes, std::back_inserter(out), records);
  sort_unique_nodes(out);
  return out;
}

// The closures of the nodes that it needs are known.
void RecordedDependencies::merge_needs(NodeIndex node) {
  Closure& merged = closures_[node];
  merged.state = Closure::State::Known;
  if (!counts(node)) return;
  for (const NodeIndex need : graph_[node].needs) {
    const Closure& inner = closures_[need];
    merged.all = merged.all && inner.all;
    if (!merged.all) break;
    if (graph_[need].is_resource()) merged.nodes.push_back(need);
    merged.nodes.insert(merged.nodes.end(), inner.nodes.begin(), inner.nodes.end());
  }
  sort_unique_nodes(merged.nodes);
  if (merged.nodes.size() > kMaxRecorded) merged.all = false;
  const bool is_resource = graph_[node].is_resource();
  if (!merged.all) merged.nodes = is_resource ? nearest_resources(node) : std::vector<NodeIndex>();
  merged.shortcut = !is_resource && graph_[node].needs.size() == 1 ? closures_[graph_.needs_of(node)].shortcut : node;
}

// Bottom-up with an explicit stack, because chains can be very long.
const RecordedDependencies::Closure& RecordedDependencies::closure(NodeIndex root) {
  closures_.resize(graph_.size());
  std::vector<std::pair<NodeIndex, size_t>> stack;
  auto open = [&](NodeIndex node) {
    if (closures_[node].state != Closure::State::New) return;
    closures_[node].state = Closure::State::Open;
    stack.emplace_back(node, 0);
  };
  open(root);
  while (!stack.empty()) {
    auto& [node, cursor] = stack.back();
    if (cursor < graph_[node].needs.size()) {
      open(graph_[node].needs[cursor++]);
      continue;
    }
    merge_needs(node);
    stack.pop_back();
  }
  return closures_[root];
}

DependencyList RecordedDependencies::of(NodeIndex resource) {
  const NodeIndex needs = graph_.needs_of(resource);
  if (needs == kNoNode) return nullptr;
  auto [at, added] = lists_.try_emplace(needs);
  if (added) at->second = list_of(resource, {}, {});
  return at->second;
}

DependencyList RecordedDependencies::of(NodeIndex resource, const ResourceAddress& instance) {
  if (!graph_.has_pattern(resource) || graph_.needs_of(resource) == kNoNode) return of(resource);
  const std::optional<std::string> key = match_cue_pattern(graph_.address(resource), instance.name);
  const std::vector<NodeIndex> same_element = in_same_element(resource);
  return key && !same_element.empty() ? list_of(resource, same_element, *key) : of(resource);
}

// Its dependencies that lie in its own element, except those that it also needs by way of something outside.
std::vector<NodeIndex> RecordedDependencies::in_same_element(NodeIndex resource) {
  const std::string pattern = graph_.address(resource);
  std::vector<NodeIndex> inside;
  std::vector<NodeIndex> outside;
  for (const NodeIndex node : closure(resource).nodes)
    (share_cue_placeholder(pattern, graph_.address(node)) ? inside : outside).push_back(node);
  for (const NodeIndex other : outside)
    std::erase_if(inside, [&](NodeIndex node) { return std::ranges::binary_search(closure(other).nodes, node); });
  return inside;
}

DependencyList RecordedDependencies::list_of(NodeIndex resource, std::span<const NodeIndex> same_element,
                                             std::string_view key) {
  addresses_.resize(graph_.size());
  std::vector<Str> names;
  for (const NodeIndex node : closure(resource).nodes) {
    // An ephemeral resource or an action leaves no object to wait for.
    if (graph_.is_ephemeral(node) || graph_.info(node).mode == ResourceMode::Action) continue;
    if (std::ranges::binary_search(same_element, node)) {
      if (const std::string path = fill_cue_pattern(graph_.address(node), key); graph_.find(path) == node)
        names.emplace_back(path);
      continue;
    }
    if (graph_.has_pattern(node)) {
      for (const std::string& path : graph_.recorded_names(node)) names.emplace_back(path);
      continue;
    }
    if (addresses_[node].empty()) addresses_[node] = Str(graph_.address(node));
    names.push_back(addresses_[node]);
  }
  std::sort(names.begin(), names.end(), [](const Str& a, const Str& b) { return a.view() < b.view(); });
  return names.empty() ? nullptr : std::make_shared<const std::vector<Str>>(std::move(names));
}

}  // namespace pravo::runtime
