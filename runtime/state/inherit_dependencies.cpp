#include "runtime/state/inherit_dependencies.h"

#include <algorithm>
#include <map>
#include <set>
#include <unordered_set>

#include <llvm/ADT/StringMap.h>

namespace pravo::runtime {

namespace {

using ListsByResource = llvm::StringMap<std::set<DependencyList>>;

DependencyList with_inherited(const DependencyList& list, const ListsByResource& leaving) {
  if (std::ranges::none_of(*list, [&](const Str& name) { return leaving.count(name.view()) != 0; })) return list;
  std::vector<Str> names = *list;
  std::unordered_set<std::string_view> known;
  for (const Str& name : *list) known.insert(name.view());
  for (size_t i = 0; i < names.size(); ++i)
    if (const auto found = leaving.find(names[i].view()); found != leaving.end())
      for (const DependencyList& more : found->second)
        for (const Str& name : *more)
          if (known.insert(name.view()).second) names.push_back(name);
  if (names.size() == list->size()) return list;
  std::ranges::sort(names, {}, &Str::view);
  return std::make_shared<const std::vector<Str>>(std::move(names));
}

}  // namespace

void inherit_dependencies(State& state, std::span<const InstanceAddress> leaving) {
  ListsByResource lists;
  std::unordered_set<const StateInstance*> gone;
  for (const InstanceAddress& address : leaving) {
    const StateInstance* instance = state.find(address);
    if (instance == nullptr || !instance->current || !instance->current->dependencies) continue;
    lists[address.resource.static_text()].insert(instance->current->dependencies);
    gone.insert(instance);
  }
  if (lists.empty()) return;
  // Objects share their lists, and go on sharing the new ones.
  std::map<DependencyList, DependencyList> extended;
  const auto extend = [&](DependencyList& list) {
    if (!list) return;
    const auto [at, added] = extended.try_emplace(list);
    if (added) at->second = with_inherited(list, lists);
    list = at->second;
  };
  state.for_each([&](StateResource& resource) {
    for (StateInstance& instance : resource.instances) {
      if (instance.current && !gone.contains(&instance)) extend(instance.current->dependencies);
      for (auto& [key, object] : instance.deposed) extend(object.dependencies);
    }
  });
}

}  // namespace pravo::runtime
