// The order in which a run works, as a graph that can be shown: an edge leads from what waits to what it waits for. It
// is read off the structures that order the run itself (passes::Order, ExecutionGraph), and holds no values.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/exec/core/run_context.h"

namespace pravo::runtime {

struct OperationNode {
  // Group: no operation, but several that are waited for together; it keeps the graph as small as the configuration.
  // Configure, Stop: of a provider, shown where ephemeral resources depend on it.
  enum class Kind : uint8_t {
    Resource,
    Plan,
    Read,
    Create,
    Update,
    Destroy,
    Forget,
    Invoke,
    Open,
    Close,
    Configure,
    Stop,
    Group
  } kind = Kind::Resource;
  std::string module;           // `module.a[0]`; empty for the root
  std::string address;          // whole; of a group: what it stands for
  std::string deposed;          // of an object that a replacement left behind
  std::string trigger;          // of an invocation: `a.b[0] AfterCreate 0.1`, with its block and position
  std::vector<uint32_t> needs;  // sorted
};

// "create", "destroy", ...
std::string_view operation_kind_text(OperationNode::Kind kind);

struct OperationGraph {
  std::vector<OperationNode> nodes;  // by module, address and kind
};

// Which resource refers to which, whatever the values are. An edge that follows from others is left out.
OperationGraph configuration_graph(const Order& order);
// What planning looks at. `plan` is one of the same configuration: it says which instances there are.
OperationGraph planning_graph(const RunContext& context, provider::Registry& providers, const Plan& plan);
// What an apply of the plan does.
OperationGraph applying_graph(const RunContext& context, provider::Registry& providers, const Plan& plan);

// For graphviz: modules are boxes around their nodes.
std::string graph_dot(const OperationGraph& graph);
// The same as a Mermaid flowchart.
std::string graph_mermaid(const OperationGraph& graph);
// {"format_version", "nodes": [{"id", "kind", "address", "module", "deposed", "trigger", "needs": [id]}]}
std::string graph_json(const OperationGraph& graph);

}  // namespace pravo::runtime
