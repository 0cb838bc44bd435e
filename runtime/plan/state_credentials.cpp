#include "runtime/plan/state_credentials.h"

#include <algorithm>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "ir/schema/builtin_schemas.h"
#include "runtime/backend/kinds/kinds.h"

namespace pravo::builtin {

namespace {

// What is not known to be public counts: a misspelled setting, or one of a backend that is not known yet.
bool is_credential(const Value& backend, std::string_view name) {
  const remote::BackendKind* kind =
      backend.kind() == ValueKind::String ? remote::find_backend_kind(backend.as_string()) : nullptr;
  if (kind == nullptr) return name != "path" && name != "workspace_dir";
  const auto setting = std::ranges::find(kind->settings, name, &remote::Setting::name);
  return setting == kind->settings.end() || setting->secret;
}

// Null unless it is an object or a map.
const Value* backend_settings(const Value& object) {
  const Value* config = object.kind() == ValueKind::Object ? object.find("config") : nullptr;
  const bool keyed = config != nullptr && config->is_keyed();
  return keyed && object.find("backend") != nullptr ? config : nullptr;
}

Value edit_credentials(const Value& object, llvm::function_ref<Value(std::string_view, const Value&)> edit) {
  const Value* config = backend_settings(object);
  if (config == nullptr) return object;
  const Value& backend = *object.find("backend");
  std::vector<Value> members(object.elements().begin(), object.elements().end());
  members[object.keys().find("config")] = config->transform([&](std::span<const PathStep> path, const Value& part) {
    return path.size() == 1 && is_credential(backend, path[0].name.view()) ? edit(path[0].name.view(), part) : part;
  });
  return Value::object(object.keys(), std::move(members)).with_marks(object.marks());
}

// Null for all but such data sources. `provider` is a ProviderConfigAddress.
const Schema* state_reader_schema(const ResourceAddress& address, std::string_view provider) {
  if (address.mode != ResourceMode::Data) return nullptr;
  const auto config = ProviderConfigAddress::parse(provider);
  if (!config || !reads_other_state(config->provider, address.type)) return nullptr;
  return find_builtin_provider(config->provider)->data_sources.find(address.type);
}

}  // namespace

bool reads_other_state(std::string_view provider, std::string_view type) {
  return (provider == kBuiltinProvider && type == "terraform_remote_state") ||
         (provider == kPravoProvider && type == "remote_outputs");
}

Value with_sensitive_credentials(const Value& object) {
  return edit_credentials(object, [](std::string_view, const Value& value) {
    return value.is_null() ? value : value.with_marks(MarkSet::Sensitive);
  });
}

Value without_credentials(const Value& object) {
  return edit_credentials(object, [](std::string_view, const Value& value) {
    return value.is_unknown() ? value : Value::null(value.type()).with_marks(value.marks());
  });
}

bool lacks_credentials(const Value& object) {
  const Value* config = backend_settings(object);
  for (size_t i = 0; config != nullptr && i < config->length(); ++i)
    if (config->element(i).is_null() && is_credential(*object.find("backend"), config->key(i).view())) return true;
  return false;
}

Value with_credentials_of(const Value& object, const Value& arguments) {
  const Value* config = backend_settings(arguments);
  if (config == nullptr) return object;
  return with_sensitive_credentials(edit_credentials(object, [&](std::string_view name, const Value& recorded) {
    const Value* given = config->find(name);
    return given != nullptr && given->is_wholly_known() && given->type() == recorded.type() ? *given : recorded;
  }));
}

void withhold_credentials(runtime::Plan& plan) {
  for (runtime::InstanceChange& change : plan.changes)
    if (state_reader_schema(change.address.resource, change.provider) != nullptr)
      change.after = without_credentials(change.after);
  plan.prior.for_each([](runtime::StateResource& resource) {
    const Schema* schema = state_reader_schema(resource.address, resource.provider);
    if (schema == nullptr) return;
    for (runtime::StateInstance& instance : resource.instances) {
      if (!instance.current) continue;
      runtime::InstanceObject& record = *instance.current;
      const Result<Value> object = runtime::decode_object(record, schema->block);
      if (!object.ok()) continue;
      Value withheld = without_credentials(*object);
      if (withheld.equals_raw(*object)) continue;
      record.value = std::move(withheld);
      record.attributes_json.clear();
      record.sensitive.clear();
    }
  });
}

}  // namespace pravo::builtin
