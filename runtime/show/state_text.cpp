#include <fmt/format.h>

#include "ir/program/language_traits.h"
#include "runtime/diff/diff.h"
#include "runtime/plan/state_credentials.h"
#include "runtime/show/json_parts.h"
#include "runtime/show/show.h"
#include "runtime/state/cue/cue_data.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

Value shown_output(const StateOutput& output, const RenderOptions& options) {
  return as_shown(output.sensitive ? output.value.with_marks(MarkSet::Sensitive) : output.value, options);
}

std::string render_output_values(const State& state, const RenderOptions& options) {
  TextTree tree(0, options.color, traits_of(*state.addresses).values);
  Diff diff(tree, {});
  for (const auto& [name, output] : state.outputs) {
    tree.new_line();
    tree.text(name);
    diff.assign(0);
    diff.value(shown_output(output, options), 0, Mark::None);
  }
  return std::move(tree).take();
}

}  // namespace

Value as_shown(const Value& value, const RenderOptions& options) {
  return options.show_sensitive ? value.without_deep_marks(MarkSet::Sensitive) : value;
}

std::string render_object(const InstanceAddress& address, const InstanceObject& object, std::string_view deposed,
                          const Schema* schema, const RenderOptions& options) {
  const ValueSyntax syntax = traits_of(address.resource).values;
  std::string header = notation_of(syntax).state_heading(address);
  if (object.tainted) header += " (tainted)";
  if (!deposed.empty()) header += fmt::format(" (deposed object {})", visible_line(deposed));
  std::string out = options.color ? fmt::format("\033[1m{}\033[0m\n", header) : header + "\n";
  out += notation_of(syntax).declaration(address) + " {\n";
  Value value = object_value(object, schema);
  // Terraform records them without a mark.
  if (address.resource.mode == ResourceMode::Data && address.resource.type == "terraform_remote_state")
    value = builtin::with_sensitive_credentials(value);
  value = as_shown(value, options);
  TextTree tree(0, options.color, syntax);
  Diff diff(tree, {});
  Diff::Style style;
  style.skip_null = true;
  diff.block(schema == nullptr ? nullptr : &schema->block, nullptr, &value, 1, Mark::None, style);
  out += std::move(tree).take();
  return out + "}\n";
}

std::string render_state(const State& state, RegistrySchemas& schemas, const RenderOptions& options) {
  if (state.empty()) return "The state is empty. Nothing is managed yet.\n";
  std::string out;
  for (const StateResource* resource : state.address_order()) {
    const Schema* schema = schemas.schema(*resource);
    for (const StateInstance& instance : resource->instances) {
      InstanceAddress address{resource->address, instance.key};
      auto add = [&](const InstanceObject& object, const std::string& deposed) {
        if (!out.empty()) out += '\n';
        out += render_object(address, object, deposed, schema, options);
      };
      if (instance.current) add(*instance.current, {});
      for (const auto& [key, object] : instance.deposed) add(object, key);
    }
  }
  if (state.outputs.empty()) return out;
  if (!out.empty()) out += '\n';
  out += "\nOutputs:\n\n";
  return out + render_output_values(state, options);
}

std::string render_outputs(const State& state) { return render_outputs(state, false); }

std::string render_outputs(const State& state, bool show_sensitive) {
  RenderOptions options;
  options.show_sensitive = show_sensitive;
  if (traits_of(*state.addresses).values != ValueSyntax::Terraform) return render_output_values(state, options);
  std::string out;
  for (const auto& [name, output] : state.outputs)
    out += fmt::format(
        "{} = {}\n", name,
        output.sensitive && !show_sensitive ? "<sensitive>" : visible(format_value(as_shown(output.value, options))));
  return out;
}

std::string render_output(const StateOutput& output) {
  return visible(format_value(output.value.without_deep_marks(MarkSet::Sensitive))) + "\n";
}

std::string render_cue_output(const StateOutput& output) {
  std::string json = output_json(output);
  std::string out;
  append_cue_value(out, json);
  return out + "\n";
}

std::optional<std::string> raw_output(const StateOutput& output) {
  switch (output.value.kind()) {
    case ValueKind::String:
      return std::string(output.value.as_string());
    case ValueKind::Bool:
      return output.value.as_bool() ? "true" : "false";
    case ValueKind::Number:
      return output.value.as_number().to_string();
    case ValueKind::Null:
    case ValueKind::Unknown:
    case ValueKind::List:
    case ValueKind::Set:
    case ValueKind::Map:
    case ValueKind::Tuple:
    case ValueKind::Object:
      return std::nullopt;
  }
  PRAVOC_UNREACHABLE();
}

}  // namespace pravo::runtime
