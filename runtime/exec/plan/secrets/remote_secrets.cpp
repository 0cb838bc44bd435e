#include "runtime/exec/plan/secrets/remote_secrets.h"

#include <algorithm>

#include "ir/schema/builtin_schemas.h"
#include "ir/value/with_elements.h"
#include "runtime/builtin/terraform/other_states.h"
#include "runtime/exec/plan/parts/upstream_roots.h"
#include "runtime/show/diff.h"

namespace pravo::runtime {

namespace {

void add_possible_secrets(const Value& value, TextSet& out) {
  value.walk([&](std::span<const PathStep>, const Value& part) {
    if (std::string text = scalar_text(part); !passes::is_identifier_text(text)) out.insert(std::move(text));
    return true;
  });
}

// What a state has itself read from a third one, which alone knows whether that is sensitive.
SecretCopies relayed_values(const builtin::OtherState& state) {
  TextSet texts;
  for (const auto& [reader, outputs] : state.inputs)
    for (size_t i = 0; is_keyed(outputs) && i < outputs.length(); ++i)
      if (passes::suspicion_of(outputs.key(i)) != passes::Suspicion::Setting)
        add_possible_secrets(outputs.element(i), texts);
  SecretCopies out;
  for (const std::string& text : texts) out.add(Value::string(text));
  return out;
}

Value mark_strings(const Value& value, llvm::function_ref<bool(std::string_view)> is_secret) {
  return value.transform([&](std::span<const PathStep>, const Value& part) {
    return is_secret(scalar_text(part)) ? part.with_marks(MarkSet::Sensitive) : part;
  });
}

}  // namespace

Value RemoteSecrets::mark(const InstanceAddress& reader, const Value& object) {
  const auto* provider =
      dynamic_cast<const builtin::StateReadingProvider*>(with_.registry.unconfigured(std::string(kBuiltinProvider)));
  const Value* outputs = object.find("outputs");
  // Any output of a state that only the apply reads may be sensitive.
  if (outputs != nullptr && outputs->is_unknown() && !with_.has_paths) return object.with_marks(MarkSet::Sensitive);
  if (provider == nullptr || outputs == nullptr || !is_keyed(*outputs)) return object;
  // A specification gets no sensitive output.
  const auto state = with_.has_paths ? nullptr : provider->states().find(object.without_deep_marks());
  std::map<std::string, Value> stored;
  if (state != nullptr) {
    const SecretCopies relayed = relayed_values(*state);
    const auto is_relayed = [&](std::string_view text) {
      return !passes::is_identifier_text(text) && relayed.find(text) != nullptr;
    };
    for (const auto& [name, output] : state->outputs)
      stored[name] = output.sensitive
                         ? recorder_.mark_foreign(output.value)
                         : recorder_.mark_input(mark_strings(output.value, is_relayed), passes::suspicion_of(name));
  }
  const auto planned = with_.upstream.roots.find(reader);
  std::vector<Value> values(outputs->elements().begin(), outputs->elements().end());
  for (size_t i = 0; i < values.size(); ++i) {
    const std::string name(outputs->key(i).view());
    Value& value = values[i];
    if (planned != with_.upstream.roots.end()) {
      const PlannedRoot& root = *planned->second;
      if (root.outputs.contains(name) && root.outputs.at(name).sensitive) value = recorder_.mark_foreign(value);
      value = value.transform([&](std::span<const PathStep>, const Value& part) {
        return root.secrets.contains(scalar_text(part)) ? recorder_.mark_foreign(part) : part;
      });
    } else if (state != nullptr && state->outputs.contains(name)) {
      value = stored[name];
    } else if (state == nullptr && !with_.has_paths) {
      value = mark_strings(value, std::not_fn(passes::is_identifier_text));
    }
  }
  std::vector<Value> members(object.elements().begin(), object.elements().end());
  members[object.keys().find("outputs")] = Value::object(outputs->keys(), std::move(values));
  return with_elements(object, std::move(members));
}

}  // namespace pravo::runtime
