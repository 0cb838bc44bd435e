// How long ephemeral resources are open in a run, read off the graph of its operations.
#pragma once

#include <string>
#include <vector>

#include "runtime/exec/graph/operation_graph.h"

namespace pravo::runtime {

struct Lifetime {
  std::string address;  // `module.a.ephemeral.t.n`, for all its instances
  // What is done while it is open, by index in the graph's nodes: operations, providers that are configured from it and
  // other ephemeral resources.
  std::vector<uint32_t> holders;
  std::vector<uint32_t> first;  // operations that it is opened for
  std::vector<uint32_t> last;   // operations after which it is closed
};

// In the order of addresses.
std::vector<Lifetime> lifetimes(const OperationGraph& graph);

// For people: a paragraph of its own for each. Empty where nothing is opened.
std::string lifetimes_text(const OperationGraph& graph);
// For drawing: each ephemeral resource between what it is opened for and closed after.
OperationGraph lifetimes_graph(const OperationGraph& graph);
// {"format_version", "lifetimes": [{"address", "opened_before", "closed_after", "held_by"}]}, each a list of
// {"kind", "address", "deposed"}.
std::string lifetimes_json(const OperationGraph& graph);

}  // namespace pravo::runtime
