// Orders roots by their dependencies, whatever cycles these have.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

namespace pravo::affected {

struct Dependency {
  uint32_t consumer;
  uint32_t producer;
  bool certain;
};

struct Levels {
  struct Loop {
    std::vector<uint32_t> nodes;
    bool certain;
  };
  std::vector<size_t> of_node;
  std::vector<Loop> loops;
};

// A node that is not `listed` passes dependencies on, and takes no level of its own. Within a cycle only the certain
// dependencies count; the nodes of a cycle of those share a level.
Levels find_levels(const std::vector<bool>& listed, const std::vector<Dependency>& dependencies);

}  // namespace pravo::affected
