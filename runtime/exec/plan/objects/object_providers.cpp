#include "runtime/exec/plan/objects/object_providers.h"

#include <algorithm>

#include "ir/diagnostics/runtime.h"

namespace pravo::runtime {

namespace {

// The registry's host may differ: a state of OpenTofu names its own.
bool is_same_block(std::string_view recorded, std::string_view configured) {
  if (recorded == configured) return true;
  const auto a = ProviderConfigAddress::parse(recorded);
  const auto b = ProviderConfigAddress::parse(configured);
  return a && b && a->module == b->module && a->alias == b->alias;
}

}  // namespace

void ObjectProviders::hand_over(TaskId task, const InstanceAddress& address, bool found) {
  const StateResource* known = with_.has_paths ? nullptr : coverage_.record_of(with_.tasks[task]);
  if (known == nullptr) return;
  const ProviderConfig& provider = with_.provider_of(task);
  if (!is_same_block(known->provider, provider.recorded))
    provider_changes_.try_emplace(known, known->provider, with_.walk.config_of(with_.walk.node(task)));
  const StateInstance* recorded = known->find(address.key);
  if (provider.key.is_none() &&
      (recorded == nullptr || !recorded->current || recorded->current->provider_key.is_none()))
    return;
  StateResource& resource = *with_.builder.prior().find(address.resource);
  const auto change = provider_changes_.find(known);
  const std::string block = change == provider_changes_.end() ? provider.recorded : change->second.first;
  resource.provider = provider.recorded;
  StateInstance* instance = resource.find(address.key);
  if (instance == nullptr || !instance->current) return;
  const std::string earlier = block + instance->current->provider_key.to_string();
  instance->current->provider_key = provider.key;
  if (earlier == provider.name || found) return;
  const std::string text = address.to_string();
  with_.diags.emit(with_.walk.info_of(task).range, diag::ProviderInstanceChanged, text, earlier, provider.name)
      .address(text);
}

// The state has one block for all objects of a resource, so an object that is left behind would lose its own.
void ObjectProviders::check_left_behind() {
  std::vector<const StateResource*> resources;
  for (const auto& [resource, change] : provider_changes_) resources.push_back(resource);
  std::sort(resources.begin(), resources.end(), [](const auto* a, const auto* b) { return a->address < b->address; });
  for (const StateResource* resource : resources) {
    const auto& change = provider_changes_.at(resource);
    const ProviderConfig& now = with_.configs[change.second];
    for (const StateInstance& instance : resource->instances) {
      auto check = [&](const InstanceObject& object) {
        if (!now.expand.valid() && object.provider_key.is_none()) return;
        const std::string text = InstanceAddress{resource->address, instance.key}.to_string();
        with_.diags
            .emit(with_.graph.info(coverage_.declared_for(resource->address)).range, diag::ProviderBlockChanged, text,
                  change.first + object.provider_key.to_string(), now.name)
            .address(text);
      };
      if (instance.current && !coverage_.is_claimed(instance)) check(*instance.current);
      for (const auto& [deposed, object] : instance.deposed) check(object);
    }
  }
}

bool ObjectProviders::involves_keys(const InstanceObject& object, NodeIndex node) const {
  if (!object.provider_key.is_none()) return true;
  return node != kNoNode && with_.walk.config_of(node) != kNoConfig &&
         with_.configs[with_.walk.config_of(node)].expand.valid();
}

ConfigIndex ObjectProviders::of_orphan(const InstanceAddress& address, const std::string& recorded,
                                       const InstanceObject& object) {
  const ConfigIndex earlier = moves_.earlier_provider(address.resource);
  const NodeIndex node = coverage_.declared_for(address.resource);
  if (!involves_keys(object, node))
    return earlier != kNoConfig ? earlier : with_.walk.config_of_recorded(address.resource, recorded);
  const ConfigIndex configured = node == kNoNode ? kNoConfig : with_.walk.config_of(node);
  const InstanceKey& key = object.provider_key;
  if (configured != kNoConfig && is_same_block(recorded, with_.walk.config_name(node)))
    return with_.configs.instance(configured, key);
  // An object without a key that has just moved into another resource may have come from any block.
  if (configured != kNoConfig && key.is_none() && moves_.record().previous.contains(address.to_string()))
    return configured;
  return with_.configs.instance(with_.configs.find(recorded), key);
}

Step<> ObjectProviders::require_instance(TaskId task, const InstanceAddress& orphan, ConfigIndex index) {
  if (PRAVO_AWAIT(with_.walk.find_provider_row(task, {index, false})) != kNoIndex) return {};
  const ProviderConfig& config = with_.configs[index];
  const std::string text = orphan.to_string();
  const ModuleBody& body = with_.modules.body(config.module);
  auto report = with_.diags.emit(config.inst.valid() ? body.range(config.inst) : SourceRange(),
                                 diag::ProviderInstanceRemoved, text, config.name);
  report.address(text);
  if (config.key.is_none())
    report.note({}, "the block has got `for_each` since; an apply that still declares the object records its key");
  return Halt::Failed;
}

}  // namespace pravo::runtime
