#include "tools/driver/compare/apply_graph.h"

#include <unordered_map>
#include <utility>

#include <re2/re2.h>

#include "runtime/support/json_view.h"

namespace pravo::compare {

namespace {

std::optional<ApplyGraph> sort_nodes(ApplyGraph graph) {
  std::vector<std::vector<uint32_t>> dependents(graph.nodes.size());
  std::vector<size_t> waiting(graph.nodes.size());
  for (uint32_t n = 0; n < graph.nodes.size(); ++n) {
    for (const uint32_t need : graph.nodes[n].needs) {
      if (need >= graph.nodes.size()) return std::nullopt;
      dependents[need].push_back(n);
    }
    waiting[n] = graph.nodes[n].needs.size();
    if (waiting[n] == 0) graph.sorted.push_back(n);
  }
  for (size_t i = 0; i < graph.sorted.size(); ++i)
    for (const uint32_t dependent : dependents[graph.sorted[i]])
      if (--waiting[dependent] == 0) graph.sorted.push_back(dependent);
  if (graph.sorted.size() != graph.nodes.size()) return std::nullopt;
  return graph;
}

Operation peer_operation(const std::string& name, const ChangesByAddress& objects) {
  static const RE2 kDestroy(R"((.*) \(destroy(?: deposed (\w+))?\))");
  std::string address;
  std::string key;
  if (!RE2::FullMatch(name, kDestroy, &address, &key)) return {object_name(name, {}), false};
  // With `create_before_destroy`, the current object has the key that the apply is going to give it.
  return {object_name(address, objects.contains(object_name(address, key)) ? key : ""), true};
}

}  // namespace

std::optional<ApplyGraph> read_peer_graph(std::string_view dot, const ChangesByAddress& objects) {
  static const RE2 kEdge(R"re("\[root\] ((?:[^"\\]|\\.)*)" -> "\[root\] ((?:[^"\\]|\\.)*)")re");
  static const RE2 kEscape(R"(\\(["\\]))");
  static const RE2 kProvider(R"((module\.[^.]+\.)*provider\[.*)");
  ApplyGraph graph;
  std::unordered_map<std::string, uint32_t> by_name;
  const auto node = [&](std::string name) {
    const auto [at, added] = by_name.try_emplace(name, graph.nodes.size());
    if (added) {
      RE2::GlobalReplace(&name, kEscape, "\\1");
      graph.nodes.push_back({{}, RE2::FullMatch(name, kProvider)});
      graph.operations.emplace(peer_operation(name, objects), at->second);
    }
    return at->second;
  };
  re2::StringPiece rest(dot.data(), dot.size());
  for (std::string later, earlier; RE2::FindAndConsume(&rest, kEdge, &later, &earlier);) {
    const uint32_t from = node(later);
    const uint32_t to = node(earlier);
    graph.nodes[from].needs.push_back(to);
  }
  return sort_nodes(std::move(graph));
}

std::optional<ApplyGraph> read_own_graph(std::string_view json) {
  ApplyGraph graph;
  for (const remote::JsonView& node : remote::JsonView(json)["nodes"].elements()) {
    const std::string kind = node["kind"].text();
    if (kind == "create" || kind == "update" || kind == "read" || kind == "destroy")
      graph.operations.emplace(
          Operation{object_name(node["address"].text(), node["deposed"].text()), kind == "destroy"},
          graph.nodes.size());
    std::vector<uint32_t>& needs = graph.nodes.emplace_back().needs;
    for (const remote::JsonView& need : node["needs"].elements()) needs.push_back(need.number().value_or(-1));
  }
  return sort_nodes(std::move(graph));
}

}  // namespace pravo::compare
