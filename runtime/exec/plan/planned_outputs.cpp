#include "runtime/exec/plan/planned_outputs.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <utility>
#include <vector>

#include "ir/program/cue_addresses.h"
#include "runtime/exec/core/selected_outputs.h"

namespace pravo::runtime {

namespace {

// `#RemoteOutputs` reads JSON, which has only tuples and objects.
Value as_json_would_give(const Value& value) {
  if (value.is_unknown()) return Value::unknown();
  if (value.is_null()) return {};
  if (!value.is_compound()) return value;
  // Its unknown elements may turn out equal, and have no order yet.
  if (value.kind() == ValueKind::Set && !value.is_wholly_known()) return Value::unknown();
  std::vector<Value> elements;
  for (const Value& element : value.elements()) elements.push_back(as_json_would_give(element));
  const bool has_keys = value.is_keyed();
  return has_keys ? Value::object(value.keys(), std::move(elements)) : Value::tuple(std::move(elements));
}

std::string unquoted_output_name(const std::string& path, const PlannedRoot& root) {
  std::string_view rest = path;
  const std::optional<std::string> label = take_cue_string(rest);
  return label && rest.empty() && !root.outputs.contains(*label) ? *label : path;
}

std::string real_state_path(const builtin::OtherStates& states, std::string_view path) {
  std::error_code ignored;
  const std::filesystem::path whole = std::filesystem::path(states.directory()) / path / "";
  return std::filesystem::weakly_canonical(std::filesystem::absolute(whole, ignored).parent_path(), ignored);
}

}  // namespace

Value with_uncertain_names(const Value& object, const Program& program, const ModuleBody& body, InstId data) {
  const Value& outputs = *object.find("outputs");
  if (std::ranges::none_of(outputs.elements(), &Value::is_unknown) ||
      !selected_outputs(program, body, data).is_enumerated)
    return object;
  std::vector<Value> members(object.elements().begin(), object.elements().end());
  members[object.keys().find("outputs")] = Value::unknown();
  return Value::object(object.keys(), std::move(members));
}

std::optional<StateIdentity> identify_state(builtin::OtherStates& states, const Value& arguments) {
  if (arguments.find("backend")->is_null()) {
    const Value* path = arguments.find("path");
    if (path == nullptr || path->is_null()) return std::nullopt;
    return StateIdentity{real_state_path(states, path->as_string()), "", false};
  }
  if (provider::has_errors(builtin::validate_state_location(arguments))) return std::nullopt;
  const std::shared_ptr<const builtin::OtherState> state = states.read(arguments);
  if (state->error && !state->is_missing) return std::nullopt;
  const bool is_remote = builtin::is_remote_location(arguments);
  return StateIdentity{is_remote ? state->name : real_state_path(states, state->name), state->lineage, is_remote};
}

std::optional<Value> read_planned_outputs(const PlannedRoot& root, const Value& arguments, bool of_specification) {
  if (root.is_specification && !of_specification) return std::nullopt;
  std::map<std::string, Value> outputs;
  if (const Value* defaults = arguments.find("defaults"); defaults != nullptr && defaults->is_compound()) {
    if (!defaults->is_keyed()) return std::nullopt;
    for (size_t i = 0; i < defaults->length(); ++i)
      outputs[std::string(defaults->key(i).view())] = defaults->element(i);
  }
  for (const auto& [name, output] : root.outputs) {
    // No state records a null output.
    if (output.value.is_null()) continue;
    if (!of_specification)
      outputs[name] = output.value;
    else if (!output.sensitive)
      outputs[unquoted_output_name(name, root)] = as_json_would_give(output.value);
  }
  std::vector<std::pair<Str, Value>> entries;
  entries.reserve(outputs.size());
  for (auto& [name, value] : outputs) entries.emplace_back(Str(name), std::move(value));
  std::vector<Value> members(arguments.elements().begin(), arguments.elements().end());
  members[arguments.keys().find("outputs")] = Value::object(std::move(entries));
  return Value::object(arguments.keys(), std::move(members));
}

}  // namespace pravo::runtime
