#include "runtime/mocks/test_doubles.h"

#include <fmt/format.h>
#include <llvm/ADT/STLFunctionalExtras.h>

#include "runtime/mocks/object_origin.h"
#include "runtime/mocks/stand_in.h"

namespace pravo::runtime {

namespace {

ObjectOrigin origin_of(const TestedObject& object) {
  return object.recorded == nullptr ? ObjectOrigin::Real : object_origin(object.recorded->private_data);
}

template <class Overrides>
bool has_target_under(const Overrides& overrides, const std::string& prefix) {
  const auto found = overrides.lower_bound(prefix);
  return found != overrides.end() && found->first.starts_with(prefix);
}

// The targets that name the instance `key` of `name` in a module, in order of precedence. Each module has its key or
// `[*]`; only the prefixes that `is_used` accepts are extended, as their number doubles with each.
std::vector<std::string> override_targets(const ModulePath& module, const std::string& name, const InstanceKey& key,
                                          llvm::function_ref<bool(const std::string&)> is_used) {
  std::vector<std::string> prefixes{""};
  for (const ModulePath::Step& step : module.steps())
    for (const std::string& outer : std::exchange(prefixes, {}))
      for (const std::string& written : {step.key.to_string(), std::string("[*]")})
        if (std::string prefix = fmt::format("{}module.{}{}.", outer, step.name, written); is_used(prefix))
          prefixes.push_back(std::move(prefix));
  std::vector<std::string> out;
  for (const std::string& prefix : prefixes) {
    out.push_back(prefix + name + key.to_string());
    out.push_back(prefix + name);
  }
  return out;
}

}  // namespace

const MockedProvider* TestDoubles::mocked(const passes::ProviderConfig& config) const {
  const auto found = declared_.providers.find(config.recorded);
  return found == declared_.providers.end() ? nullptr : &found->second;
}

provider::Provider* TestDoubles::keep(std::unique_ptr<provider::Provider> made) {
  return stand_ins_.emplace_back(std::move(made)).get();
}

provider::Provider* TestDoubles::mock(const passes::ProviderConfig& config) {
  if (mocked(config) == nullptr) return nullptr;
  provider::Provider*& known = mocks_[config.address];
  if (known != nullptr) return known;
  StandInOptions options;
  options.validator = validator_.find(config.address);
  // The walk reports that it is not installed.
  if (options.validator == nullptr) return nullptr;
  return known = keep(make_simulator(std::move(options)));
}

std::optional<bool> TestDoubles::has_instance(const passes::ProviderConfig& config) const {
  const MockedProvider* provider = mocked(config);
  if (provider == nullptr) return std::nullopt;
  return config.key.is_none() || provider->keys.contains(config.key.text.view());
}

provider::Provider* TestDoubles::validator(const passes::ProviderConfig& provider, ResourceMode mode,
                                           const Value& config) {
  StandInOptions options;
  options.validator = validator_.find(provider.address);
  if (options.validator == nullptr) return nullptr;
  if (mode != ResourceMode::Managed && mode != ResourceMode::Data)
    return mocked(provider) != nullptr ? mock(provider) : &options.validator->provider();
  options.secret = holds_secrets(config);
  return keep(make_simulator(std::move(options)));
}

// An instance's address takes precedence over its resource's. For the same address, the run's or the file's block does.
const MockValues* TestDoubles::find_override(const TestedObject& object) const {
  const MockedProvider* provider = mocked(object.provider);
  if (declared_.overrides.empty() && (provider == nullptr || provider->overrides.empty())) return nullptr;
  const auto is_used = [&](const std::string& prefix) {
    return has_target_under(declared_.overrides, prefix) ||
           (provider != nullptr && has_target_under(provider->overrides, prefix));
  };
  const ResourceAddress& resource = object.address.resource;
  std::vector<std::string> targets =
      override_targets(*resource.module, resource.local_text(), object.address.key, is_used);
  if (declared_.covers_module_instances) targets.push_back(resource.static_text());
  for (const std::string& address : targets) {
    if (const auto found = declared_.overrides.find(address); found != declared_.overrides.end()) {
      used_.insert(address);
      return &found->second;
    }
    if (provider == nullptr) continue;
    if (const auto found = provider->overrides.find(address); found != provider->overrides.end()) return &found->second;
  }
  return nullptr;
}

const MockValues* TestDoubles::values_of(const TestedObject& object) const {
  const MockedProvider* provider = mocked(object.provider);
  const ResourceAddress& resource = object.address.resource;
  // An override must not keep the clean-up from destroying what an earlier run has created.
  if (provider == nullptr && object.cleanup && object.recorded != nullptr) return nullptr;
  if (const MockValues* values = find_override(object)) return values;
  if (provider == nullptr) return nullptr;
  const auto found = provider->defaults.find({resource.mode, resource.type});
  return found == provider->defaults.end() ? &provider->fallback : &found->second;
}

provider::Provider& TestDoubles::provider_for(const TestedObject& object, provider::Provider& configured,
                                              const Value& config) {
  StandInOptions options;
  options.values = values_of(object);
  const ObjectOrigin origin = origin_of(object);
  if (options.values == nullptr && origin == ObjectOrigin::Real) return configured;
  options.validator = validator_.find(object.provider.address);
  PRAVOC_CHECK(options.validator != nullptr);
  options.seed = declared_.seed + '\n' + object.address.to_string();
  options.secret = holds_secrets(config);
  if (options.values == nullptr && !(origin == ObjectOrigin::Mocked && config.is_null()))
    return *keep(make_handover(configured, std::move(options)));
  if (object.recorded == nullptr && find_override(object) != nullptr) options.imported = config.without_deep_marks();
  return *keep(make_simulator(std::move(options)));
}

Value TestDoubles::with_marks(const TestedObject& object, const SchemaBlock& schema, const Value& config) const {
  const MockValues* values = values_of(object);
  return values == nullptr ? config : with_mock_marks(schema, config, *values);
}

bool TestDoubles::must_keep(const TestedObject& object) const {
  const ObjectOrigin origin = origin_of(object);
  // A plan with the real provider has restored an altered object, so one that is still altered was not planned so.
  return origin == ObjectOrigin::Altered || (origin == ObjectOrigin::Real && values_of(object) != nullptr);
}

const Value* TestDoubles::module_outputs(const ModulePath& module) const {
  if (declared_.modules.empty() || module.is_root()) return nullptr;
  const auto is_used = [&](const std::string& prefix) { return has_target_under(declared_.modules, prefix); };
  const ModulePath::Step& call = module.steps().back();
  std::vector<std::string> targets = override_targets(module.parent(), "module." + call.name, call.key, is_used);
  if (declared_.covers_module_instances) targets.push_back(module.static_text());
  for (const std::string& address : targets)
    if (const auto found = declared_.modules.find(address); found != declared_.modules.end()) {
      used_.insert(address);
      return &found->second;
    }
  return nullptr;
}

std::vector<std::string> TestDoubles::unused_overrides() const {
  std::vector<std::string> out;
  const auto add = [&](const auto& overrides) {
    for (const auto& entry : overrides)
      if (!used_.contains(entry.first)) out.push_back(entry.first);
  };
  add(declared_.overrides);
  add(declared_.modules);
  return out;
}

}  // namespace pravo::runtime
