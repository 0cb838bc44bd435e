#include "runtime/builtin/terraform/sensitive_outputs.h"

#include <algorithm>

#include "ir/schema/builtin_schemas.h"
#include "ir/value/with_elements.h"
#include "runtime/plan/review_record.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/plan/state_credentials.h"
#include "runtime/support/json_members.h"

namespace pravo::builtin {

namespace {

bool is_sensitive(const OtherState& state, std::string_view output) {
  const auto found = state.outputs.find(std::string(output));
  return found != state.outputs.end() && found->second.sensitive;
}

// Null if there are none.
Value outputs_of(const Value& object) {
  const Value* outputs = object.is_keyed() ? object.find("outputs") : nullptr;
  return outputs != nullptr && outputs->is_keyed() ? *outputs : Value();
}

}  // namespace

OtherStates* other_states_of(provider::Registry& providers) {
  const auto* reader = dynamic_cast<const StateReadingProvider*>(providers.unconfigured(std::string(kBuiltinProvider)));
  return reader == nullptr ? nullptr : &reader->states();
}

Value without_unread_secrets(const Value& object, const OtherState& state,
                             llvm::function_ref<bool(std::string_view)> is_read) {
  const Value outputs = outputs_of(object);
  if (outputs.is_null()) return object;
  std::vector<std::pair<Str, Value>> kept;
  for (size_t i = 0; i < outputs.length(); ++i)
    if (!is_sensitive(state, outputs.key(i)) || is_read(outputs.key(i)))
      kept.emplace_back(outputs.key(i), outputs.element(i));
  if (kept.size() == outputs.length()) return object;
  std::vector<Value> members(object.elements().begin(), object.elements().end());
  members[object.keys().find("outputs")] = Value::object(std::move(kept)).with_marks(outputs.marks());
  return with_elements(object, std::move(members));
}

std::string record_of_sensitive_outputs(const Value& object, const OtherState& state) {
  const Value outputs = outputs_of(object);
  runtime::JsonMembers names;
  for (size_t i = 0; outputs.is_keyed() && i < outputs.length(); ++i)
    if (is_sensitive(state, outputs.key(i)))
      names.raw(outputs.key(i).view(), runtime::json_text(runtime::kWithheldText));
  return names.empty() ? std::string(runtime::kNothingHidden) : R"({"outputs":)" + names.object() + '}';
}

std::map<std::string, Value> sensitive_outputs_in(const runtime::StateResource& resource,
                                                  const runtime::StateInstance& instance) {
  std::map<std::string, Value> out;
  const Value stored = outputs_of(recorded_read(resource, instance));
  const Value names = stored.is_null() ? Value() : outputs_of(runtime::json_document(instance.current->hidden));
  for (size_t i = 0; names.is_keyed() && i < names.length(); ++i)
    if (const Value* value = stored.find(names.key(i))) out.emplace(names.key(i).view(), *value);
  return out;
}

void look_up_sensitive_outputs(runtime::State& state, provider::Registry& providers) {
  state.for_each([&](runtime::StateResource& resource) {
    for (runtime::StateInstance& instance : resource.instances) {
      const Value object = recorded_read(resource, instance).without_deep_marks();
      // With the credentials of the environment in the place of its own, the read might reach another server.
      if (object.is_null() || !instance.current->hidden.empty() || lacks_credentials(object) ||
          object.find("backend")->is_null() || provider::has_errors(validate_state_location(object)))
        continue;
      if (OtherStates* states = other_states_of(providers))
        if (const auto other = states->read(object); !other->error)
          instance.current->hidden = record_of_sensitive_outputs(object, *other);
    }
  });
}

bool has_unclassified_outputs(const runtime::State& state) {
  return std::ranges::any_of(recorded_remote_outputs(state),
                             [&](const auto& read) { return state.find(read.first)->current->hidden.empty(); });
}

}  // namespace pravo::builtin
