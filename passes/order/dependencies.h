// Which resources depend on which, by configuration: what orders destroys, what the state records, what a failure
// keeps from starting. Resources are nodes; what several of them depend on together is a join, shared by all who
// need the same, so the graph grows with the configuration, never with the square of it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "passes/analysis/provider_configs.h"
#include "passes/analysis/static_modules.h"

namespace pravo::passes {

using NodeIndex = uint32_t;
inline constexpr NodeIndex kNoNode = UINT32_MAX;

struct DependencyNode {
  // Of a resource (any mode); `module` is UINT32_MAX for a join.
  uint32_t module = UINT32_MAX;
  uint32_t resource = 0;
  std::vector<NodeIndex> needs;  // of a resource: at most one
  std::vector<NodeIndex> needed_by;

  bool is_resource() const { return module != UINT32_MAX; }
};

// The conditions and keys in the `action_trigger` blocks of a resource.
std::vector<InstId> trigger_uses(const ResourceInfo& info);

class DependencyGraph {
 public:
  // With `values`, only what a value is made of counts: not depends_on, what the modules around it wait for, or how its
  // provider is configured. Resources have the same nodes in both.
  enum class Reach : uint8_t { All, Values };
  DependencyGraph(const StaticModules& modules, const ProviderConfigs& configs, Reach reach = Reach::All);

  size_t size() const { return nodes_.size(); }
  const DependencyNode& operator[](NodeIndex node) const { return nodes_[node]; }
  NodeIndex resource(uint32_t module, uint32_t resource) const { return first_resource_[module] + resource; }
  const ResourceInfo& info(NodeIndex node) const {
    return modules_.body(nodes_[node].module).resources[nodes_[node].resource];
  }

  bool is_ephemeral(NodeIndex node) const {
    return nodes_[node].is_resource() && info(node).mode == ResourceMode::Ephemeral;
  }
  // The one node for all that a resource needs, or kNoNode.
  NodeIndex needs_of(NodeIndex resource) const {
    return nodes_[resource].needs.empty() ? kNoNode : nodes_[resource].needs[0];
  }

  // What a value of the top of a body depends on, or kNoNode (with Reach::All also of a value that no resource, output
  // or provider needs).
  NodeIndex of_value(uint32_t module, InstId inst) const;
  // Whether such a value is the same in a plan and in its apply, and waits for nothing in either: it is computed
  // purely, from constants and from variables that the plan records. False also where nothing needs it.
  bool is_invariant(uint32_t module, InstId inst) const { return values_[module][inst.index] == kInvariant; }
  // What `depends_on` of a resource, and of the module calls around it, names, and the managed resources that a data
  // source names itself; kNoNode where there is none.
  NodeIndex explicit_dependencies(NodeIndex resource) const { return explicit_[resource]; }
  // What a data source waits for before it is read, where that will change.
  struct Awaited {
    std::vector<NodeIndex> resources;  // that it names, in depends_on or elsewhere: their own changes count
    std::vector<NodeIndex> sources;    // of modules and values that are named, and of calls around it: so do those of
                                       // everything that they need
  };
  const Awaited* awaited(NodeIndex data) const {
    auto found = awaited_.find(data);
    return found == awaited_.end() ? nullptr : &found->second;
  }
  // The modules that its `depends_on` names, or that of a call around it, as prefixes of addresses: `module.a.`.
  std::vector<std::string> awaited_modules(NodeIndex data) const;
  // As explicit_dependencies(), for the outputs of a module.
  NodeIndex scope_dependencies(uint32_t module) const { return scopes_[module]; }

  // The actions that a resource's triggers name, each once. The resource does not need them: an action may refer to it.
  std::vector<NodeIndex> triggered_actions(NodeIndex resource) const;
  // Those, and what the conditions and keys of the triggers depend on. Empty for a join.
  std::vector<NodeIndex> trigger_needs(NodeIndex node) const;

  // The place of a resource in an order in which each comes after what it needs.
  uint32_t rank(NodeIndex resource) const { return ranks_[resource]; }

  // Whether it is, or is needed by, a resource with create_before_destroy: then it is created before, too.
  bool create_before_destroy(NodeIndex resource) const { return create_first_[resource]; }

  // `module.a.t.n`
  std::string address(NodeIndex resource) const;
  // The resource of an address without keys, or kNoNode.
  NodeIndex find(std::string_view address) const;

  // A specification's resource with keys is named by a pattern (ir/program/cue_addresses.h). Each instance has a path
  // of its own, which find() knows from when a walk has set the keys until the next walk forgets them.
  bool has_pattern(NodeIndex resource) const;
  void set_keys(NodeIndex resource, std::span<const Str> keys) const;
  void forget_keys() const;
  // What the state calls its objects: those paths, or else address().
  std::vector<std::string> recorded_names(NodeIndex resource) const;
  // The resources whose pattern matches a path, whatever their keys.
  std::vector<NodeIndex> matching(std::string_view path) const;
  // find(), or else a managed resource of the type (empty: any) whose pattern matches, by preference one with
  // prevent_destroy.
  NodeIndex find_or_match(std::string_view address, std::string_view type) const;

 private:
  class Builder;
  static constexpr NodeIndex kInvariant = UINT32_MAX - 3;  // in values_, in place of kNoNode

  const StaticModules& modules_;
  std::vector<DependencyNode> nodes_;
  std::vector<NodeIndex> first_resource_;  // by module
  std::vector<NodeIndex> explicit_;        // by resource node
  std::unordered_map<NodeIndex, Awaited> awaited_;
  std::vector<NodeIndex> scopes_;               // by module
  std::vector<std::vector<NodeIndex>> values_;  // by module, by InstId
  std::vector<uint32_t> ranks_;
  std::vector<bool> create_first_;
  mutable std::unordered_map<std::string, NodeIndex> addresses_;  // once somebody looks for one
  mutable std::map<NodeIndex, std::vector<std::string>> paths_;   // of each resource with a pattern, from then on
};

}  // namespace pravo::passes
