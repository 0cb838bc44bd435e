#include "runtime/state/rename_dependencies.h"

#include <algorithm>
#include <unordered_map>
#include <unordered_set>
#include <vector>

namespace pravo::runtime {

namespace {

using NewNames = std::unordered_map<std::string, std::vector<std::string>>;

// Null if the list names nothing that moved.
DependencyList renamed_list(const std::vector<Str>& list, const NewNames& names,
                            const std::unordered_set<std::string>& remaining) {
  std::set<std::string> out;
  std::set<std::string> seen;
  std::vector<std::string> todo;
  todo.reserve(list.size());
  for (const Str& name : list) todo.emplace_back(name.view());
  bool changed = false;
  while (!todo.empty()) {
    std::string name = std::move(todo.back());
    todo.pop_back();
    if (!seen.insert(name).second) continue;
    const auto found = names.find(name);
    if (found == names.end() || remaining.contains(name)) out.insert(name);
    if (found == names.end()) continue;
    changed = true;
    todo.insert(todo.end(), found->second.begin(), found->second.end());
  }
  if (!changed) return nullptr;
  std::vector<Str> sorted;
  sorted.reserve(out.size());
  for (const std::string& name : out) sorted.emplace_back(name);
  return std::make_shared<const std::vector<Str>>(std::move(sorted));
}

// An object can move into a resource that depended on it, or the other way round.
DependencyList without_name(const DependencyList& list, std::string_view own) {
  if (!std::ranges::binary_search(*list, own, {}, &Str::view)) return list;
  std::vector<Str> others = *list;
  std::erase_if(others, [&](const Str& name) { return name.view() == own; });
  return others.empty() ? nullptr : std::make_shared<const std::vector<Str>>(std::move(others));
}

}  // namespace

void rename_dependencies(State& state, const ResourceRenames& renames) {
  NewNames names;
  for (const auto& [old_name, new_name] : renames)
    if (old_name != new_name) names[old_name].push_back(new_name);
  if (names.empty()) return;
  std::unordered_set<std::string> remaining;
  state.for_each([&](const StateResource& resource) {
    std::string name = resource.address.static_text();
    if (names.contains(name)) remaining.insert(std::move(name));
  });
  // Instances share their lists. Each is held until the end, so that no other list gets its address.
  std::unordered_map<DependencyList, DependencyList> lists;
  state.for_each([&](StateResource& resource) {
    const std::string own = resource.address.static_text();
    auto update = [&](InstanceObject& object) {
      if (!object.dependencies) return;
      const auto [entry, added] = lists.try_emplace(object.dependencies);
      if (added) entry->second = renamed_list(*entry->first, names, remaining);
      object.dependencies = without_name(entry->second ? entry->second : entry->first, own);
    };
    for (StateInstance& instance : resource.instances) {
      if (instance.current) update(*instance.current);
      for (auto& [key, object] : instance.deposed) update(object);
    }
  });
}

void break_cycles(State& state, const ResourceRenames& renames) {
  std::unordered_map<std::string, std::vector<InstanceObject*>> objects;
  state.for_each([&](StateResource& resource) {
    std::vector<InstanceObject*>& of_resource = objects[resource.address.static_text()];
    for (StateInstance& instance : resource.instances) {
      if (instance.current) of_resource.push_back(&*instance.current);
      for (auto& [key, object] : instance.deposed) of_resource.push_back(&object);
    }
  });
  for (const auto& [old_name, new_name] : renames) {
    if (old_name == new_name) continue;
    std::unordered_set<std::string> seen{new_name};
    for (std::vector<std::string> todo{new_name}; !todo.empty();) {
      const std::string name = std::move(todo.back());
      todo.pop_back();
      for (InstanceObject* object : objects[name]) {
        if (object->dependencies) object->dependencies = without_name(object->dependencies, new_name);
        if (!object->dependencies) continue;
        for (const Str& dependency : *object->dependencies)
          if (seen.emplace(dependency.view()).second) todo.emplace_back(dependency.view());
      }
    }
  }
}

}  // namespace pravo::runtime
