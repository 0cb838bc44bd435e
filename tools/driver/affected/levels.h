// Orders roots by their dependencies, whatever cycles these have.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "tools/driver/repository/link_resolver.h"

namespace pravo::affected {

struct Dependency {
  uint32_t consumer;
  uint32_t producer;
  repository::Evidence evidence;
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
// dependencies count, and the likely ones that close no cycle. The nodes of a cycle of certain ones share a level.
Levels find_levels(const std::vector<bool>& listed, const std::vector<Dependency>& dependencies);

}  // namespace pravo::affected
