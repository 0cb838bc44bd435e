#include "tools/driver/affected/levels.h"

#include <algorithm>
#include <span>
#include <utility>

#include "ir/program/walk.h"

namespace pravo::affected {

Levels find_levels(const std::vector<bool>& listed, const std::vector<Dependency>& dependencies) {
  const auto size = static_cast<uint32_t>(listed.size());
  const auto graph_of = [&](const auto& keep) {
    std::vector<std::pair<uint32_t, uint32_t>> edges;
    for (const Dependency& dependency : dependencies)
      if (keep(dependency)) edges.emplace_back(dependency.consumer, dependency.producer);
    return Graph(size, edges);
  };
  const Graph all = graph_of([](const Dependency&) { return true; });
  const Components groups(all);
  const Components likely(
      graph_of([](const Dependency& one) { return one.evidence != repository::Evidence::Possible; }));
  const Graph sure = graph_of([&](const Dependency& one) {
    const bool is_usable_guess = one.evidence == repository::Evidence::Likely &&
                                 likely.component_of(one.consumer) != likely.component_of(one.producer);
    return (one.evidence == repository::Evidence::Certain || is_usable_guess) &&
           groups.component_of(one.consumer) == groups.component_of(one.producer);
  });
  const Components parts(sure);

  // A group is a cycle of any dependencies, or one node. Its parts are cycles of certain ones, or single nodes.
  std::vector<std::vector<uint32_t>> parts_of(groups.size());
  for (uint32_t part = 0; part < parts.size(); ++part)
    parts_of[groups.component_of(parts.nodes(part)[0])].push_back(part);
  std::vector<size_t> after_group(groups.size());  // the first level that may follow it
  std::vector<size_t> after_part(parts.size());
  Levels out{std::vector<size_t>(size), {}};
  const auto add_loop = [&](std::span<const uint32_t> nodes, bool certain) {
    out.loops.push_back({{nodes.begin(), nodes.end()}, certain});
  };
  for (uint32_t group = 0; group < groups.size(); ++group) {
    size_t first = 0;
    for (const uint32_t node : groups.nodes(group))
      for (const uint32_t producer : all.edges(node))
        first = std::max(first, after_group[groups.component_of(producer)]);
    for (const uint32_t part : parts_of[group]) {
      size_t level = first;
      for (const uint32_t node : parts.nodes(part))
        for (const uint32_t producer : sure.edges(node))
          level = std::max(level, after_part[parts.component_of(producer)]);
      for (const uint32_t node : parts.nodes(part)) out.of_node[node] = level;
      const bool takes_level = std::ranges::any_of(parts.nodes(part), [&](uint32_t node) { return listed[node]; });
      after_part[part] = level + (takes_level ? 1 : 0);
      after_group[group] = std::max(after_group[group], after_part[part]);
      if (parts.nodes(part).size() > 1) add_loop(parts.nodes(part), true);
    }
    if (parts_of[group].size() > 1) add_loop(groups.nodes(group), false);
  }
  return out;
}

}  // namespace pravo::affected
