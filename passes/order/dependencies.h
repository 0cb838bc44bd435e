// The order graph: which blocks refer to which, whether or not the value is needed (docs/internals/order.md). It orders
// the work of a plan and an apply, and decides what the state records and what a failure keeps from starting. Barrier
// nodes stand for what many depend on together, so the graph grows linearly with the configuration.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "ir/program/refactoring.h"
#include "passes/analysis/provider_configs.h"
#include "passes/analysis/static_modules.h"

namespace pravo::passes {

using NodeIndex = uint32_t;
inline constexpr NodeIndex kNoNode = UINT32_MAX;

struct DependencyNode {
  enum class Kind : uint8_t {
    Resource,  // of any mode. These nodes come first
    Value,     // a variable, a local or a called module's output that is not invariant
    Module,    // everything in a module and below it
    Instance,  // a reference to one instance of a resource by a literal key
    Import,    // what an `import` block refers to
    Join,
  };
  Kind kind = Kind::Join;
  uint32_t module = UINT32_MAX;  // of a resource, a value or a module
  uint32_t resource = 0;
  std::vector<NodeIndex> needs;  // at most one, except of a module or a join
  std::vector<NodeIndex> needed_by;

  bool is_resource() const { return kind == Kind::Resource; }
};

// The conditions and keys in the `action_trigger` blocks of a resource.
std::vector<InstId> trigger_uses(const ResourceInfo& info);

// An address without its instance keys, also those that are computed.
std::string without_keys(std::string_view address);

class DependencyGraph {
 public:
  // With `values`, only what a value is made of counts: not depends_on, what the modules around it wait for, or how its
  // provider is configured. Resources have the same nodes in both.
  enum class Reach : uint8_t { All, Values };
  DependencyGraph(const StaticModules& modules, const ProviderConfigs& configs, const Refactorings* refactorings,
                  Reach reach = Reach::All);

  size_t size() const { return nodes_.size(); }
  const DependencyNode& operator[](NodeIndex node) const { return nodes_[node]; }
  NodeIndex resource(uint32_t module, uint32_t resource) const { return first_resource_[module] + resource; }
  const ResourceInfo& info(NodeIndex node) const {
    return modules_.body(nodes_[node].module).resources[nodes_[node].resource];
  }

  bool is_ephemeral(NodeIndex node) const {
    return nodes_[node].is_resource() && info(node).mode == ResourceMode::Ephemeral;
  }
  // The one node for all that a resource or a value needs, or kNoNode.
  NodeIndex needs_of(NodeIndex node) const { return nodes_[node].needs.empty() ? kNoNode : nodes_[node].needs[0]; }
  // Whether a node, which may be kNoNode, is a resource or depends on one.
  bool involves_resources(NodeIndex node) const { return node != kNoNode && involves_resources_[node]; }
  bool depends_on(NodeIndex node, NodeIndex dependency) const;
  // Whether any expression or `depends_on` names a resource.
  bool is_referenced(NodeIndex resource) const;

  // In a specification an instance waits only for the instances that it reads. The graph has no Value, Module or
  // Instance nodes then.
  bool orders_instances() const { return orders_instances_; }
  // What must have succeeded before any instance of a resource starts: needs_of(), unless orders_instances().
  NodeIndex prerequisite(NodeIndex resource) const { return prerequisites_[resource]; }
  // The same for evaluating a provider configuration, a check or another value that has no node.
  NodeIndex prerequisite(uint32_t module, InstId inst) const {
    return orders_instances_ || !inst.valid() ? kNoNode : of_value(module, inst);
  }
  // The same for creating the instances of a module.
  NodeIndex scope_of(uint32_t module) const { return scopes_[module]; }
  // The Module node; kNoNode if nothing refers to the module as a whole.
  NodeIndex whole_of(uint32_t module) const { return wholes_[module]; }
  // The node that completes with a variable, a local or a called module's output: its own, or else that of its module.
  // kNoNode if nothing can wait for it.
  NodeIndex owner_of(uint32_t module, InstId named) const {
    const NodeIndex own = prerequisite(module, named);
    return own != kNoNode ? own : wholes_[module];
  }
  // The Value nodes of a module, and its Module node.
  std::span<const NodeIndex> values_in(uint32_t module) const { return values_in_[module]; }
  const InstanceKey& key_of(NodeIndex instance) const { return keys_[nodes_[instance].resource]; }
  // What the `import` blocks of undeclared resources refer to, with the address of each without keys.
  const std::vector<std::pair<std::string, NodeIndex>>& undeclared_imports() const { return undeclared_imports_; }

  // What a value of the top of a body depends on, or kNoNode (with Reach::All also of a value that no block needs).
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

  // The actions that a resource's triggers name, each once. The resource does not need them: an action may refer to it.
  std::vector<NodeIndex> triggered_actions(NodeIndex resource) const;
  // Those, and what the conditions and keys of the triggers depend on. Empty for a join.
  std::vector<NodeIndex> trigger_needs(NodeIndex node) const;

  // The place of a node in an order in which each comes after what it needs.
  uint32_t rank(NodeIndex resource) const { return ranks_[resource]; }

  // Whether it is, or is needed by, a resource with create_before_destroy: then it is created before, too.
  bool create_before_destroy(NodeIndex resource) const { return create_first_[resource]; }
  // A plan orders all instances of a resource alike, but the state records that only of those that are needed: of
  // `a[1].id` that is one. Nothing if it is all of them.
  std::optional<std::set<InstanceKey>> keys_created_first(NodeIndex resource) const;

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
  // references.cpp
  void add_references(const ProviderConfigs& configs, const Refactorings* refactorings, Reach reach);

  const StaticModules& modules_;
  const bool orders_instances_;
  std::vector<DependencyNode> nodes_;
  std::vector<NodeIndex> first_resource_;  // by module
  std::vector<NodeIndex> explicit_;        // by resource node
  std::vector<NodeIndex> prerequisites_;   // by resource node
  std::unordered_map<NodeIndex, Awaited> awaited_;
  std::vector<InstanceKey> keys_;  // of Instance nodes
  std::vector<std::pair<std::string, NodeIndex>> undeclared_imports_;
  std::vector<NodeIndex> wholes_;                  // by module
  std::vector<std::vector<NodeIndex>> values_in_;  // by module
  std::vector<NodeIndex> scopes_;                  // by module
  std::vector<std::vector<NodeIndex>> values_;     // by module, by InstId
  std::vector<uint32_t> ranks_;
  std::vector<bool> create_first_;
  std::vector<bool> involves_resources_;
  mutable std::unordered_map<std::string, NodeIndex> addresses_;  // once somebody looks for one
  mutable std::map<NodeIndex, std::vector<std::string>> paths_;   // of each resource with a pattern, from then on
};

}  // namespace pravo::passes
