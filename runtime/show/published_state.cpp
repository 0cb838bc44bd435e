#include "runtime/show/published_state.h"

#include "runtime/show/audit.h"
#include "runtime/show/json_parts.h"
#include "runtime/show/value_redactor.h"

namespace pravo::runtime {

void withhold_secrets(State& state, RegistrySchemas* schemas) {
  const SecretCopies declared = schemas == nullptr ? SecretCopies() : declared_secrets(state, schemas->registry());
  const SecretFlow flow;
  const PlanSecrets secrets{flow, {}, [&](std::string_view text) { return declared.is_in(text); }};
  const auto shown = [&](const Value& object, const std::string& record, const ResourceAddress& of) {
    return ValueRedactor(secrets, {object, object, {}, parse_record(record), of.type, of.name}).redact().first;
  };
  state.for_each([&](StateResource& resource) {
    const Schema* schema = schemas->schema(resource);
    const auto withhold = [&](InstanceObject& object) {
      object.value = shown(object_value(object, schema), object.hidden, resource.address);
    };
    for (StateInstance& instance : resource.instances) {
      if (instance.current) withhold(*instance.current);
      for (auto& [key, object] : instance.deposed) withhold(object);
    }
  });
  for (auto& [name, output] : state.outputs)
    if (!output.sensitive)
      output.value = shown(Value::object({{Str(name), output.value}}), output.hidden, {}).element(0);
}

}  // namespace pravo::runtime
