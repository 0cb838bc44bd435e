// The dependencies that the state records for each object.
#pragma once

#include <span>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "runtime/exec/core/order.h"
#include "runtime/plan/plan.h"

namespace pravo::runtime {

class RecordedDependencies {
 public:
  // `applied` is the plan that an apply executes, which tells the resources without objects. Null while planning.
  RecordedDependencies(const DependencyGraph& graph, const Plan* applied, bool with_imports = true)
      : graph_(graph), applied_(applied), with_imports_(with_imports) {}

  // The sorted addresses of a resource's direct and indirect dependencies. If there are more than kMaxRecorded, only
  // the direct ones: they imply the same order, and all of a long chain would make the state quadratic. A resource
  // without objects records nothing, so such a list also names the dependencies behind it.
  DependencyList of(NodeIndex resource);
  // The same for one instance. In an element of a specification, it depends on that element's objects only.
  DependencyList of(NodeIndex resource, const ResourceAddress& instance);
  // The lists name the instances of resources with a pattern, so they are stale when one has got its keys.
  void keys_changed() { lists_.clear(); }
  static constexpr size_t kMaxRecorded = 128;

 private:
  struct Closure {
    enum class State : uint8_t { New, Open, Known } state = State::New;
    bool all = true;               // false: too many
    NodeIndex shortcut = kNoNode;  // itself, or the end of a chain of values that only pass one dependency on
    std::vector<NodeIndex> nodes;  // sorted; without `all`, the nearest ones of a resource
  };
  const Closure& closure(NodeIndex root);
  bool counts(NodeIndex node) const { return with_imports_ || graph_[node].kind != DependencyNode::Kind::Import; }
  void merge_needs(NodeIndex node);
  std::vector<NodeIndex> nearest_resources(NodeIndex node);
  bool has_objects(NodeIndex resource);
  std::vector<NodeIndex> in_same_element(NodeIndex resource);
  DependencyList list_of(NodeIndex resource, std::span<const NodeIndex> same_element, std::string_view key);

  const DependencyGraph& graph_;
  const Plan* applied_;
  const bool with_imports_;
  std::vector<Closure> closures_;
  std::unordered_map<NodeIndex, DependencyList> lists_;  // by the node that the resource needs
  std::vector<Str> addresses_;
  std::vector<bool> with_objects_;  // computed on demand: few configurations are large enough to ask
};

}  // namespace pravo::runtime
