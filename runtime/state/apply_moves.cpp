#include "runtime/state/apply_moves.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "runtime/state/rename_dependencies.h"

namespace pravo::runtime {

namespace {

// The path of a module instance after `from`, which holds it, became `to`.
ModulePath moved_path(const ModulePath& module, const passes::MoveStatement& statement) {
  const std::vector<ModulePath::Step>& steps = module.steps();
  const std::vector<passes::MoveEnd::Step>& from = statement.from.modules;
  std::vector<ModulePath::Step> out;
  for (size_t i = 0; i < statement.to.modules.size(); ++i) {
    const passes::MoveEnd::Step& step = statement.to.modules[i];
    // A key that is open is one of the module with the block, or that of a module that moves with all its instances.
    const size_t same = i < statement.depth ? i : from.size() - 1;
    out.push_back({step.name, step.key ? *step.key : steps[same].key});
  }
  out.insert(out.end(), steps.begin() + static_cast<ptrdiff_t>(from.size()), steps.end());
  return ModulePath(std::move(out), module.syntax());
}

class Mover {
 public:
  explicit Mover(State& state) : state_(state) {
    state_.for_each([&](StateResource& resource) {
      if (std::any_of(resource.instances.begin(), resource.instances.end(), [](const auto& i) { return !i.empty(); }))
        enter(resource.address);
    });
  }

  void move_counted(const RepetitionOf& repetition, std::span<const passes::MoveStatement> statements) {
    std::unordered_map<std::string, std::vector<const passes::MoveEnd*>> mentioned;
    for (const passes::MoveStatement& statement : statements)
      for (const passes::MoveEnd* end : {&statement.from, &statement.to})
        if (end->is_resource) mentioned[end->static_text()].push_back(end);
    std::vector<std::pair<InstanceAddress, InstanceAddress>> moves;
    state_.for_each([&](StateResource& resource) {
      if (resource.address.mode != ResourceMode::Managed) return;
      const InstanceKey zero = InstanceKey::at(0);
      // Most resources have neither, or the one that they should have.
      const bool single = resource.find(InstanceKey::none()) != nullptr;
      if (!single && resource.find(zero) == nullptr) return;
      std::optional<InstanceKey::Kind> now = repetition(resource.address);
      const bool add = now == InstanceKey::Kind::Number && single;
      const bool remove = now == InstanceKey::Kind::None && resource.find(zero) != nullptr;
      if (!add && !remove) return;
      if (auto found = mentioned.find(resource.address.static_text()); found != mentioned.end())
        for (const passes::MoveEnd* end : found->second)
          if (end->holds(*resource.address.module)) return;
      InstanceAddress from{resource.address, add ? InstanceKey::none() : zero};
      InstanceAddress to{resource.address, add ? zero : InstanceKey::none()};
      moves.emplace_back(std::move(from), std::move(to));
    });
    std::sort(moves.begin(), moves.end());
    for (const auto& [from, to] : moves) move_instance(from, to);
  }

  void move(const passes::MoveStatement& statement) {
    // What lies in a module moves with it; a resource is looked for in its own module only.
    const bool inside = !statement.from.is_resource;
    passes::MoveEnd around = statement.from;
    around.is_resource = false;
    const std::string text = around.static_text();
    // The instances that the statement can mean begin with its keys, up to the first one that it leaves open.
    const auto open = std::ranges::find_if(around.modules, [](const passes::MoveEnd::Step& step) { return !step.key; });
    around.modules.erase(open, around.modules.end());
    const std::string prefix = around.text();
    std::vector<ModulePathRef> found;
    for (auto at = modules_.lower_bound(text); at != modules_.end(); ++at) {
      const std::string& other = at->first;
      if (other != text && (!inside || !other.starts_with(text + "."))) {
        if (!inside || !other.starts_with(text)) break;
        continue;  // module.ab behind module.a
      }
      for (auto module = at->second.lower_bound(prefix);
           module != at->second.end() && module->first.starts_with(prefix); ++module)
        if (statement.from.holds(*module->second.path)) found.push_back(module->second.path);
    }
    for (const ModulePathRef& module : found) {
      auto destination = std::make_shared<const ModulePath>(moved_path(*module, statement));
      if (inside)
        move_module(module, destination);
      else
        move_resource(module, destination, statement);
    }
  }

  MoveRecord take_record() {
    while (!opened_.empty()) close(opened_.begin()->first);
    rename_dependencies(state_, renamed_);
    return std::move(record_);
  }

 private:
  struct Module {
    ModulePathRef path;
    std::set<std::string> resources;  // local_text()
  };

  // A resource has its instances in a sorted vector, where each insertion shifts the rest. While single instances
  // move, they are kept in a map instead.
  using Instances = std::map<InstanceKey, StateInstance>;
  Instances& instances_of(StateResource& resource) {
    const auto [entry, added] = opened_.try_emplace(&resource);
    if (!added) return entry->second;
    for (StateInstance& instance : std::exchange(resource.instances, {}))
      if (const InstanceKey key = instance.key; !instance.empty()) entry->second.emplace(key, std::move(instance));
    resource.emptied = 0;
    return entry->second;
  }
  void close(StateResource* resource) {
    if (auto opened = opened_.extract(resource))
      for (auto& [key, instance] : opened.mapped()) resource->instances.push_back(std::move(instance));
  }

  void enter(const ResourceAddress& address) {
    Module& module = modules_[address.module->static_text()][address.module->text()];
    if (!module.path) module.path = address.module;
    module.resources.insert(address.local_text());
  }
  void leave(const ResourceAddress& address) {
    auto group = modules_.find(address.module->static_text());
    auto module = group->second.find(address.module->text());
    module->second.resources.erase(address.local_text());
    if (!module->second.resources.empty()) return;
    group->second.erase(module);
    if (group->second.empty()) modules_.erase(group);
  }
  Module* find_module(const ModulePath& path) {
    auto group = modules_.find(path.static_text());
    if (group == modules_.end()) return nullptr;
    auto module = group->second.find(path.text());
    return module == group->second.end() ? nullptr : &module->second;
  }

  void note(const InstanceAddress& from, const InstanceAddress& to, const std::string& provider) {
    std::string previous = from.to_string();
    if (auto known = record_.retyped.extract(previous))
      record_.retyped[to.to_string()] = std::move(known.mapped());
    else if (from.resource.type != to.resource.type)
      record_.retyped[to.to_string()] = {from.resource.type, provider};
    // Of a chain only the beginning counts.
    if (auto known = record_.previous.find(previous); known != record_.previous.end()) {
      std::string first = std::move(known->second);
      record_.previous.erase(known);
      previous = std::move(first);
    }
    std::string now = to.to_string();
    if (now != previous) record_.previous[std::move(now)] = std::move(previous);
    renamed_.emplace(from.resource.static_text(), to.resource.static_text());
  }

  void move_whole(const ResourceAddress& from, const ResourceAddress& to) {
    leave(from);
    close(state_.find(from));
    close(state_.find(to));
    std::unique_ptr<StateResource> resource = state_.take(from);
    resource->address = to;
    for (const StateInstance& instance : resource->instances)
      if (!instance.empty()) note({from, instance.key}, {to, instance.key}, resource->provider);
    state_.remove(to);  // an empty one, if any
    state_.put(std::move(resource));
    enter(to);
  }

  void move_module(const ModulePathRef& from, const ModulePathRef& to) {
    if (find_module(*to) != nullptr) {
      record_.blocked.push_back({from->text(), to->text()});
      return;
    }
    std::vector<ResourceAddress> resources;
    for (const std::string& local : find_module(*from)->resources) {
      std::optional<InstanceAddress> address = from->syntax().parse_instance(local);
      PRAVOC_CHECK(address.has_value());
      address->resource.module = from;
      resources.push_back(std::move(address->resource));
    }
    for (const ResourceAddress& old : resources) {
      ResourceAddress now = old;
      now.module = to;
      move_whole(old, now);
    }
  }

  void move_resource(const ModulePathRef& module, const ModulePathRef& destination,
                     const passes::MoveStatement& statement) {
    ResourceAddress from{module, statement.from.mode, statement.from.type, statement.from.name};
    ResourceAddress to{destination, statement.to.mode, statement.to.type, statement.to.name};
    if (statement.from.key) return move_instance({from, *statement.from.key}, {to, *statement.to.key});
    if (!is_there(from)) return;
    if (is_there(to))
      record_.blocked.push_back({from.to_string(), to.to_string()});
    else
      move_whole(from, to);
  }

  bool is_there(const ResourceAddress& address) {
    Module* module = find_module(*address.module);
    return module != nullptr && module->resources.contains(address.local_text());
  }

  void move_instance(const InstanceAddress& from, const InstanceAddress& to) {
    StateResource* resource = state_.find(from.resource);
    if (resource == nullptr || !instances_of(*resource).contains(from.key)) return;
    if (StateResource* there = state_.find(to.resource); there != nullptr && instances_of(*there).contains(to.key)) {
      record_.blocked.push_back({from.to_string(), to.to_string()});
      return;
    }
    StateInstance taken = std::move(instances_of(*resource).extract(from.key).mapped());
    taken.key = to.key;
    const std::string provider = resource->provider;
    if (instances_of(*resource).empty()) {
      close(resource);
      state_.remove(from.resource);
      leave(from.resource);
    }
    StateResource& destination = state_.get(to.resource, provider);
    // A key of one provider block means nothing in another.
    if (destination.provider != provider) {
      if (taken.current) taken.current->provider_key = {};
      for (auto& [key, object] : taken.deposed) object.provider_key = {};
    }
    instances_of(destination).emplace(to.key, std::move(taken));
    enter(to.resource);
    note(from, to, provider);
  }

  State& state_;
  std::map<std::string, std::map<std::string, Module>> modules_;  // by static_text(), by text(): those with objects
  std::unordered_map<StateResource*, Instances> opened_;
  ResourceRenames renamed_;
  MoveRecord record_;
};

// Whether some resource is recorded as a single instance or with index 0 while its configuration says the other.
bool any_counted(State& state, const RepetitionOf& repetition) {
  bool found = false;
  state.for_each([&](const StateResource& resource) {
    if (found || resource.address.mode != ResourceMode::Managed) return;
    const bool single = resource.find(InstanceKey::none()) != nullptr;
    const bool zero = resource.find(InstanceKey::at(0)) != nullptr;
    if (!single && !zero) return;
    std::optional<InstanceKey::Kind> now = repetition(resource.address);
    found = (single && now == InstanceKey::Kind::Number) || (zero && now == InstanceKey::Kind::None);
  });
  return found;
}

}  // namespace

MoveRecord apply_moves(State& state, std::span<const passes::MoveStatement> statements,
                       const RepetitionOf& repetition) {
  // Most plans move nothing, and states are large.
  const bool counted = any_counted(state, repetition);
  if (statements.empty() && !counted) return {};
  Mover mover(state);
  if (counted) mover.move_counted(repetition, statements);
  for (const passes::MoveStatement& statement : statements) mover.move(statement);
  return mover.take_record();
}

}  // namespace pravo::runtime
