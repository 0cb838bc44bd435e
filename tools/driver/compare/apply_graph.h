// The output of `graph -plan`, in a form that is the same for all programs.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/driver/compare/planned_changes.h"

namespace pravo::compare {

struct Operation {
  std::string object;  // see object_name()
  bool deletes = false;
  bool operator==(const Operation&) const = default;
  bool operator<(const Operation& other) const {
    return object != other.object ? object.compare(other.object) < 0 : !deletes && other.deletes;
  }
};

struct ApplyGraph {
  struct Node {
    std::vector<uint32_t> needs;
    bool is_provider = false;
  };
  std::vector<Node> nodes;
  std::vector<uint32_t> sorted;  // in topological order
  std::map<Operation, uint32_t> operations;
};

// Both give nothing if the graph is malformed or has a cycle.
std::optional<ApplyGraph> read_peer_graph(std::string_view dot, const ChangesByAddress& objects);
std::optional<ApplyGraph> read_own_graph(std::string_view json);

}  // namespace pravo::compare
