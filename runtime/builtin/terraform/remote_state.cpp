// terraform_remote_state: the root outputs of another state.
#include <fmt/format.h>

#include "runtime/builtin/terraform/provider.h"

namespace pravo::builtin {

provider::Messages validate_remote_state(const Value& config) {
  provider::Messages out = validate_state_location(config);
  const Value& defaults = *config.find("defaults");
  if (!defaults.is_keyed() && !defaults.is_null() && !defaults.is_unknown())
    out.push_back({Severity::Error,
                   "invalid default values",
                   "`defaults` must be an object",
                   {PathStep::attribute(Str("defaults"))}});
  return out;
}

provider::StateResponse read_remote_state(const Value& config, OtherStates& states) {
  provider::StateResponse response;
  const std::shared_ptr<const OtherState> state = states.read(config);
  if (const std::optional<provider::Message>& error = state->error) {
    response.messages.push_back(*error);
    return response;
  }
  if (state->outputs_file) {
    response.messages.push_back(
        {Severity::Error,
         "cannot read the remote state",
         fmt::format("`{}` is the state of a specification, which only `pravo.#RemoteOutputs` reads", state->name),
         {}});
    return response;
  }
  const Value& defaults = *config.find("defaults");
  std::map<std::string, Value> outputs;
  if (defaults.is_compound())
    for (size_t i = 0; i < defaults.length(); ++i) outputs[std::string(defaults.key(i).view())] = defaults.element(i);
  for (const auto& [name, output] : state->outputs) outputs[name] = output.value.without_deep_marks();

  std::vector<std::pair<Str, Value>> entries;
  entries.reserve(outputs.size());
  for (auto& [name, value] : outputs) entries.emplace_back(Str(name), std::move(value));
  std::vector<Value> values(config.elements().begin(), config.elements().end());
  values[config.keys().find("outputs")] = Value::object(std::move(entries));
  response.state = Value::object(config.keys(), std::move(values));
  return response;
}

}  // namespace pravo::builtin
