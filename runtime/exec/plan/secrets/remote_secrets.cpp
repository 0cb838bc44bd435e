#include "runtime/exec/plan/secrets/remote_secrets.h"

#include <algorithm>

#include "ir/value/with_elements.h"
#include "runtime/builtin/terraform/sensitive_outputs.h"
#include "runtime/diff/diff.h"
#include "runtime/exec/core/selected_outputs.h"
#include "runtime/exec/core/upstream_roots.h"
#include "runtime/redact/secret_filter.h"

namespace pravo::runtime {

namespace {

// What a state has itself read from a third one, which alone knows whether that is sensitive.
SecretCopies relayed_values(const builtin::OtherState& state) {
  SecretCopies out;
  for (const auto& [reader, outputs] : state.inputs)
    for (size_t i = 0; outputs.is_keyed() && i < outputs.length(); ++i)
      if (passes::suspicion_of(outputs.key(i)) != passes::Suspicion::Setting)
        outputs.element(i).walk([&](std::span<const PathStep>, const Value& part) {
          if (!part.is_compound() && !passes::is_identifier_text(scalar_text(part))) out.add(part);
          return true;
        });
  return out;
}

Value mark_strings(const Value& value, llvm::function_ref<bool(std::string_view)> is_secret) {
  return value.transform([&](std::span<const PathStep>, const Value& part) {
    return is_secret(scalar_text(part)) ? part.with_marks(MarkSet::Sensitive) : part;
  });
}

}  // namespace

Value RemoteSecrets::mark_stored(const std::string& name, const StateOutput& output, const SecretCopies& relayed) {
  if (output.sensitive) return recorder_.mark_foreign(output.value);
  Value marked = with_recorded_secrets(output.value, output.hidden);
  for (const Str& text : secret_texts({&marked, 1})) recorder_.mark_foreign(Value::string(text));
  if (output.hidden.empty() && recorder_.has_guesses())
    marked = mark_strings(
        marked, [&](std::string_view text) { return !passes::is_identifier_text(text) && relayed.is_in(text); });
  return recorder_.mark_input(marked, passes::suspicion_of(name));
}

RemoteSecrets::RemoteSecrets(const PlanParts& parts, SecretRecorder& recorder) : with_(parts), recorder_(recorder) {
  for (const Value& secret : with_.options.foreign_secrets) passed_.add(secret);
}

Value RemoteSecrets::mark_copies(const Value& value) {
  if (passed_.empty()) return value;
  return value.transform([&](std::span<const PathStep>, const Value& part) {
    return !any(part.marks()) && passed_.is_in(scalar_text(part)) ? recorder_.mark_foreign(part) : part;
  });
}

Value RemoteSecrets::mark_input(std::string_view variable, const Value& value) {
  const auto texts = with_.options.secret_inputs.find(std::string(variable));
  if (texts == with_.options.secret_inputs.end()) return mark_copies(value);
  return value.transform([&](std::span<const PathStep>, const Value& part) {
    return part.is_unknown() || texts->second.contains(scalar_text(part)) ? recorder_.mark_foreign(part) : part;
  });
}

Value RemoteSecrets::mark(const InstanceAddress& reader, const Value& object) {
  const Value* outputs = object.find("outputs");
  // Any output of a state that only the apply reads may be sensitive.
  if (outputs != nullptr && outputs->is_unknown() && !with_.has_paths) return object.with_marks(MarkSet::Sensitive);
  if (outputs == nullptr || !outputs->is_keyed()) return object;
  builtin::OtherStates* states = builtin::other_states_of(with_.registry);
  const auto state = states == nullptr ? nullptr : states->find(object.without_deep_marks());
  const SecretCopies relayed = state == nullptr ? SecretCopies() : relayed_values(*state);
  // A saved plan keeps the secrets of other roots that are marked here.
  const SelectedOutputs selected = selected_outputs(with_.order, reader.resource);
  const auto planned = with_.upstream.roots.find(reader);
  std::vector<Value> values(outputs->elements().begin(), outputs->elements().end());
  for (size_t i = 0; i < values.size(); ++i) {
    const std::string name(outputs->key(i).view());
    Value& value = values[i];
    if (!with_.has_paths && !selected.may_include(name)) continue;
    if (planned != with_.upstream.roots.end()) {
      const PlannedRoot& root = *planned->second;
      if (root.outputs.contains(name) && root.outputs.at(name).sensitive) value = recorder_.mark_foreign(value);
      value = value.transform([&](std::span<const PathStep>, const Value& part) {
        return root.secrets.contains(scalar_text(part)) ? recorder_.mark_foreign(part) : part;
      });
    } else if (state != nullptr && state->outputs.contains(name)) {
      value = mark_stored(name, state->outputs.at(name), relayed);
    } else if (state == nullptr && !with_.has_paths && recorder_.has_guesses()) {
      value = mark_strings(value, std::not_fn(passes::is_identifier_text));
    }
  }
  std::vector<Value> members(object.elements().begin(), object.elements().end());
  members[object.keys().find("outputs")] = Value::object(outputs->keys(), std::move(values));
  return with_elements(object, std::move(members));
}

}  // namespace pravo::runtime
