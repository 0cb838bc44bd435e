#pragma once

#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "runtime/exec/core/dependency_scope.h"
#include "runtime/state/state.h"

namespace pravo::runtime {

// The resources that objects depend on, by the names of dependency_scope.h.
class Dependents {
 public:
  void add(const InstanceAddress& address, const InstanceObject& object) {
    if (!object.dependencies) return;
    for (const Str& dependency : *object.dependencies) {
      const auto [entry, added] = first_.try_emplace(scoped_dependency(*address.resource.module, dependency.view()));
      if (!added) continue;
      entry->second = address.to_string();
      unvisited_.push_back(entry->first);
    }
  }

  // The address of one dependent; empty if there is none.
  std::string of(const ResourceAddress& resource) const {
    auto found = first_.find(resource.to_string());
    if (found == first_.end()) found = first_.find(in_any_instance(resource.static_text()));
    return found == first_.end() ? std::string() : found->second;
  }

  // The names that have got their first dependent since the last call.
  std::vector<std::string> take_new() { return std::exchange(unvisited_, {}); }

 private:
  std::unordered_map<std::string, std::string> first_;
  std::vector<std::string> unvisited_;
};

}  // namespace pravo::runtime
