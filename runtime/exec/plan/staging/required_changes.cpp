#include "runtime/exec/plan/staging/required_changes.h"

#include <algorithm>
#include <map>

#include "runtime/exec/core/declared_block.h"
#include "runtime/exec/core/dependency_scope.h"
#include "runtime/exec/plan/parts/triggers.h"
#include "runtime/exec/plan/secrets/shared_secrets.h"

namespace pravo::runtime {

namespace {

// A mere possibility is enough to order two changes, but not to destroy an object in an earlier round.
bool is_likely(const NameHandover& handover, const InstanceChange& releaser, const InstanceChange& taker) {
  return !handover.rule.empty() ||
         (!handover.is_name_unknown && releaser.address.resource.type == taker.address.resource.type);
}

class RequiredChanges {
 public:
  explicit RequiredChanges(const Round& round)
      : round_(round),
        graph_(round.order.graph),
        changes_(round.plan.changes),
        required_(changes_.size()),
        required_nodes_(graph_.size()) {
    for (size_t i = 0; i < changes_.size(); ++i) {
      const ResourceAddress& resource = changes_[i].address.resource;
      const NodeIndex block = declared_block(graph_, resource);
      // Deferring an object also defers the dependents of an address such as `g[*]` that it matches, of any type.
      blocks_.push_back(block != kNoNode ? block : graph_.find_or_match(resource.static_text(), ""));
      by_block_.emplace(blocks_.back(), i);
      if (changes_[i].reason == ActionReason::ReplaceByTriggers)
        for (const uint32_t named :
             triggering_resources(round.order.modules.body(graph_[block].module), graph_.info(block)))
          by_block_.emplace(graph_.resource(graph_[block].module, named), i);
      if (block != kNoNode && round.order.uses.any())
        for (const NodeIndex generator : generators_of(block, round.order, round.providers, &changes_[i])) {
          generators_.emplace(i, generator);
          recipients_.emplace(generator, i);
        }
      if (const InstanceObject* object = prior_object(round.plan, changes_[i]);
          object != nullptr && object->dependencies)
        for (const Str& dependency : *object->dependencies)
          users_.emplace(scoped_dependency(*resource.module, dependency.view()), i);
    }
    for (const NameHandover& handover : round.handovers)
      for (const size_t taker : handover.takers) handovers_.emplace(taker, &handover);
  }

  std::vector<bool> find() {
    if (round_.deferred_by_provider() != nullptr) add_possible_prerequisites();
    for (const auto& [address, obstacle] : round_.obstacles) add_node(obstacle.awaited);
    while (!unvisited_.empty()) {
      const size_t index = unvisited_.back();
      unvisited_.pop_back();
      visit(index);
    }
    return std::move(required_);
  }

 private:
  // A provider does not say which object it misses. What takes a destroy along is a candidate only once nothing safer
  // is left, and a replacement comes last.
  void add_possible_prerequisites() {
    std::set<NodeIndex> destroying;
    for (size_t i = 0; i < changes_.size(); ++i)
      if (blocks_[i] != kNoNode && round_.has_effects(blocks_[i]) &&
          (is_destroy(changes_[i].action) || handovers_.contains(i)))
        destroying.insert(blocks_[i]);
    std::map<int, std::vector<size_t>> by_risk;
    for (size_t i = 0; i < changes_.size(); ++i) {
      const auto is_needed = [&](NodeIndex block) {
        return block == blocks_[i] || graph_.depends_on(blocks_[i], block);
      };
      if (const Action action = changes_[i].action; action == Action::Create || action == Action::Update)
        by_risk[std::ranges::any_of(destroying, is_needed) ? 1 : 0].push_back(i);
      else if (is_replace(action))
        by_risk[2].push_back(i);
    }
    if (by_risk.empty()) return;
    for (const size_t index : by_risk.begin()->second) add_change(index);
  }

  void add_change(size_t index) {
    if (required_[index]) return;
    required_[index] = true;
    unvisited_.push_back(index);
  }

  template <typename Key>
  void add_all(std::multimap<Key, size_t>& changes, const Key& key) {
    for (auto [at, end] = changes.equal_range(key); at != end; ++at) add_change(at->second);
    changes.erase(key);
  }

  void add_node(NodeIndex node) {
    for (std::vector<NodeIndex> todo{node}; !todo.empty();) {
      const NodeIndex n = todo.back();
      todo.pop_back();
      if (n == kNoNode || required_nodes_[n]) continue;
      required_nodes_[n] = true;
      add_all(by_block_, n);
      todo.insert(todo.end(), graph_[n].needs.begin(), graph_[n].needs.end());
      for (const NodeIndex need : graph_.trigger_needs(n)) todo.push_back(need);
    }
  }

  void visit(size_t index) {
    const InstanceChange& change = changes_[index];
    add_node(blocks_[index]);
    for (auto [at, end] = handovers_.equal_range(index); at != end; ++at)
      for (const size_t releaser : at->second->releasers)
        if (is_likely(*at->second, changes_[releaser], change)) add_change(releaser);
    for (auto [at, end] = generators_.equal_range(index); at != end; ++at) add_all(recipients_, at->second);
    if (change.action != Action::Delete &&
        !(change.action == Action::DeleteThenCreate && round_.has_effects(blocks_[index])))
      return;
    const ResourceAddress& resource = change.address.resource;
    add_all(users_, resource.to_string());
    add_all(users_, in_any_instance(resource.static_text()));
  }

  const Round& round_;
  const DependencyGraph& graph_;
  const std::vector<InstanceChange>& changes_;
  std::vector<NodeIndex> blocks_;                         // by change
  std::multimap<NodeIndex, size_t> by_block_;             // its changes, and the replacements that it triggers
  std::multimap<std::string, size_t> users_;              // by the names of dependency_scope.h
  std::multimap<size_t, const NameHandover*> handovers_;  // by taker
  std::multimap<size_t, NodeIndex> generators_;           // of the secrets that a change writes
  std::multimap<NodeIndex, size_t> recipients_;           // by generator
  std::vector<bool> required_;
  std::vector<bool> required_nodes_;
  std::vector<size_t> unvisited_;
};

}  // namespace

std::vector<bool> required_changes(const Round& round) { return RequiredChanges(round).find(); }

}  // namespace pravo::runtime
