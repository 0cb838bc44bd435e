// Which ephemeral resources somebody needs, by configuration: for values, through locals and modules, or because a
// depends_on says so. Through other resources nothing is needed, since their values outlive a phase.
#pragma once

#include <optional>
#include <unordered_map>
#include <vector>

#include "passes/order/dependencies.h"

namespace pravo::passes {

// When ephemeral resources are opened.
enum class EphemeralPolicy : uint8_t {
  Needed,  // when an operation is about to use them, until none will any more
  Eager,   // all of them at once, until everything is done that depends on who uses them: as Terraform does
  Lazy,    // as Needed, but a plan opens none that only write-only attributes take
};

class EphemeralUses {
 public:
  // With EphemeralPolicy::Eager, who depends on a user is one, too.
  EphemeralUses(const StaticModules& modules, const ProviderConfigs& configs, const DependencyGraph& graph,
                EphemeralPolicy policy);

  // False: the configuration has no ephemeral resource, and nothing else needs to be asked.
  bool any() const { return values_.has_value(); }
  // All sorted.
  const std::vector<NodeIndex>& of_resource(NodeIndex resource);
  const std::vector<NodeIndex>& of_config(ConfigIndex config);
  // Of a value of a resource's block.
  const std::vector<NodeIndex>& of_value(uint32_t module, InstId inst);
  // Of checks, of root outputs and of outputs with conditions; unsorted, with repetitions.
  std::vector<NodeIndex> of_checks_and_outputs();
  // What a depends_on of something in `module` names.
  std::vector<NodeIndex> of_depends_on(NodeIndex named, uint32_t module);
  // Whether its value may be asked for when all resources that use it are done: by a check, a condition, an output, or
  // a provider that is started once more.
  bool is_read_late(NodeIndex ephemeral);
  // Whether a plan needs its real value: a provider is configured from it, a `store` block compares it, or a data
  // source or depends_on waits for it.
  bool is_needed_at_plan(NodeIndex ephemeral);

 private:
  std::vector<NodeIndex> read_beside_resources();
  std::vector<NodeIndex> below(const DependencyGraph& graph, NodeIndex needed) const;
  bool is_for_others(NodeIndex ephemeral, uint32_t module);

  const StaticModules& modules_;
  const ProviderConfigs& configs_;
  const DependencyGraph& graph_;
  const bool eager_;
  std::optional<DependencyGraph> values_;
  std::vector<bool> needed_at_plan_;                                 // by node, computed on demand
  std::vector<bool> read_late_;                                      // by node, once somebody asked
  std::unordered_map<NodeIndex, std::vector<NodeIndex>> of_values_;  // by what is needed, in values_
  std::unordered_map<NodeIndex, std::vector<NodeIndex>> of_needs_;   // the same in graph_, whose nodes are others
  std::unordered_map<NodeIndex, std::vector<NodeIndex>> of_resources_;
  std::unordered_map<NodeIndex, bool> used_inside_;  // whether something in its own module uses it
};

}  // namespace pravo::passes
