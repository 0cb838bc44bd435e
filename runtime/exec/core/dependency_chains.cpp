#include "runtime/exec/core/dependency_chains.h"

#include <vector>

namespace pravo::runtime {

void DependencyChains::finish(passes::NodeIndex resource) {
  const Span* chain = current_chain();
  if (chain == nullptr) return;
  for (std::vector<passes::NodeIndex> todo = graph_[resource].needed_by; !todo.empty();) {
    const passes::NodeIndex node = todo.back();
    todo.pop_back();
    const Span*& known = chains_[node];
    if (longer_chain(known, chain) == known) continue;
    known = chain;
    if (!graph_[node].is_resource())
      todo.insert(todo.end(), graph_[node].needed_by.begin(), graph_[node].needed_by.end());
  }
}

void DependencyChains::follow(passes::NodeIndex resource) const {
  if (const auto found = chains_.find(resource); found != chains_.end())
    current_chain() = longer_chain(current_chain(), found->second);
}

}  // namespace pravo::runtime
