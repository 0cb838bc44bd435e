// Adds the dependencies of the configuration to those that the state recorded, so that both order destroys.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "runtime/state/state.h"

namespace pravo::runtime {

struct DependencyMerge {
  std::string resource;  // without instance keys
  InstanceObject* object = nullptr;
  DependencyList configured;
  bool is_unchanged = false;  // it is known to match its configuration, and so uses nothing else
};

// Where the two together form a cycle, the recorded dependencies stay, except those of unchanged objects. For a
// destroy, the configuration also decides between recorded ones.
void merge_dependencies(std::span<const DependencyMerge> objects, bool for_destroy);

// A recorded dependency that the configuration no longer has; null if there is none.
const Str* dropped_dependency(const DependencyList& recorded, const DependencyList& configured);

// Gives unchanged objects with a dropped dependency their configured ones. A list without the indirect dependencies
// still needs the old ones of the objects that it names, so these are added to `merges` instead.
void drop_dependencies(const State& state, std::vector<DependencyMerge> objects, std::vector<DependencyMerge>& merges);

}  // namespace pravo::runtime
