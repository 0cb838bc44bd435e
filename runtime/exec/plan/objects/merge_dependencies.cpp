#include "runtime/exec/plan/objects/merge_dependencies.h"

#include <algorithm>
#include <map>
#include <tuple>

#include <llvm/ADT/StringMap.h>

#include "runtime/exec/core/cycle_breaking.h"

namespace pravo::runtime {

void merge_dependencies(std::span<const DependencyMerge> objects, bool for_destroy) {
  enum Rank : uint8_t { Certain, OnlyRecorded, OnlyConfigured, Obsolete };
  auto is_current = [&](const DependencyMerge& merge) {
    // A recorded dependency that is no longer configured may contradict another resource's new one.
    if (!merge.configured) return !for_destroy;
    return merge.object->dependencies && *merge.object->dependencies == *merge.configured;
  };
  if (std::ranges::all_of(objects, is_current)) return;

  llvm::StringMap<uint32_t> vertices;
  auto vertex = [&](std::string_view name) { return vertices.try_emplace(name, vertices.size()).first->second; };
  std::vector<RankedEdge> edges;
  std::vector<Str> targets;  // by edge
  auto add_edges = [&](uint32_t from, const DependencyList& list, const auto& rank_of) {
    if (!list) return;
    for (const Str& name : *list) {
      edges.push_back({from, vertex(name.view()), rank_of(name)});
      targets.push_back(name);
    }
  };
  // Instances share their lists, and go on sharing the merged ones.
  struct Shared {
    size_t first_edge = 0;
    size_t end_edge = 0;
    std::vector<InstanceObject*> objects;
  };
  std::map<std::tuple<uint32_t, DependencyList, bool>, Shared> lists;
  for (const DependencyMerge& merge : objects) {
    const uint32_t from = vertex(merge.resource);
    Shared& shared = lists[{from, merge.object->dependencies, merge.is_unchanged}];
    shared.objects.push_back(merge.object);
    if (shared.objects.size() > 1) continue;
    shared.first_edge = edges.size();
    add_edges(from, merge.object->dependencies, [&](const Str& name) {
      if (!for_destroy ||
          (merge.configured && std::ranges::binary_search(*merge.configured, name.view(), {}, &Str::view)))
        return Certain;
      return merge.is_unchanged ? Obsolete : OnlyRecorded;
    });
    add_edges(from, merge.configured, [](const Str&) { return OnlyConfigured; });
    shared.end_edge = edges.size();
  }

  const std::vector<bool> kept = break_cycles(vertices.size(), edges);
  for (const auto& [key, shared] : lists) {
    auto names = std::make_shared<std::vector<Str>>();
    for (size_t e = shared.first_edge; e < shared.end_edge; ++e)
      if (kept[e]) names->push_back(targets[e]);
    std::ranges::sort(*names, {}, &Str::view);
    names->erase(std::unique(names->begin(), names->end()), names->end());
    for (InstanceObject* object : shared.objects) object->dependencies = names->empty() ? nullptr : names;
  }
}

const Str* dropped_dependency(const DependencyList& recorded, const DependencyList& configured) {
  if (!recorded || (configured && *recorded == *configured)) return nullptr;
  const auto found = std::ranges::find_if(*recorded, [&](const Str& name) {
    return !configured || !std::ranges::binary_search(*configured, name.view(), {}, &Str::view);
  });
  return found == recorded->end() ? nullptr : &*found;
}

void drop_dependencies(const State& state, std::vector<DependencyMerge> objects, std::vector<DependencyMerge>& merges) {
  if (objects.empty()) return;
  struct Dropped {
    Str one;
    size_t recorded = 0;
    bool is_needed = false;
  };
  llvm::StringMap<Dropped> dropped;
  for (const DependencyMerge& merge : objects)
    dropped[merge.resource] = {*dropped_dependency(merge.object->dependencies, merge.configured),
                               merge.object->dependencies->size()};
  const auto visit = [&](const DependencyList& list) {
    if (!list) return;
    for (const Str& name : *list)
      if (const auto found = dropped.find(name.view()); found != dropped.end())
        found->second.is_needed |= list->size() <= found->second.recorded ||
                                   !std::ranges::binary_search(*list, found->second.one.view(), {}, &Str::view);
  };
  state.for_each([&](const StateResource& resource) {
    for (const StateInstance& instance : resource.instances) {
      if (instance.current) visit(instance.current->dependencies);
      for (const auto& [key, object] : instance.deposed) visit(object.dependencies);
    }
  });
  for (DependencyMerge& merge : objects) {
    if (dropped[merge.resource].is_needed)
      merges.push_back(std::move(merge));
    else
      merge.object->dependencies = merge.configured;
  }
}

}  // namespace pravo::runtime
