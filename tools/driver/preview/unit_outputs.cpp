#include "tools/driver/preview/unit_outputs.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/value/convert.h"
#include "runtime/redact/secret_copies.h"
#include "runtime/show/show.h"
#include "tools/driver/repository/output_references.h"
#include "tools/driver/repository/pattern.h"
#include "tools/driver/repository/unit_values.h"

namespace pravo::driver {

using repository::OutputRead;
using repository::part_with_key;

namespace {

// "0" also converts to a number and to a boolean.
Value placeholder(const Type& type) {
  // Units often take one of several subnets or zones by its index.
  constexpr size_t kElements = 6;
  std::vector<Value> parts;
  switch (type.kind()) {
    case TypeKind::Number:
      return Value::number(int64_t{0});
    case TypeKind::Bool:
      return Value::boolean(false);
    case TypeKind::List:
    case TypeKind::Set:
      return Value::tuple(std::vector<Value>(kElements, placeholder(type.element())));
    case TypeKind::Map:
      return Value::object({});
    case TypeKind::Tuple:
    case TypeKind::Object:
      for (const Type& element : type.elements()) parts.push_back(placeholder(element));
      return type.kind() == TypeKind::Tuple ? Value::tuple(std::move(parts))
                                            : Value::object(type.keys(), std::move(parts));
    default:
      return Value::string("0");
  }
}

std::string key_at(const Value& compound, size_t index) {
  return compound.is_keyed() ? std::string(compound.key(index).view()) : std::to_string(index);
}

Value rebuilt(const Value& compound, llvm::function_ref<Value(const std::string&, const Value&)> part_of) {
  size_t index = 0;
  return runtime::with_loose_parts(compound,
                                   [&](const Value& part) { return part_of(key_at(compound, index++), part); });
}

// The stored value is the likeliest to pass through the unit's expressions.
Value with_stand_ins(const Value& planned, const Value* stored) {
  if (planned.is_wholly_known()) return planned;
  if (planned.is_unknown()) return stored != nullptr && !stored->is_null() ? *stored : placeholder(planned.type());
  return rebuilt(planned, [&](const std::string& key, const Value& part) {
    return with_stand_ins(part, stored == nullptr ? nullptr : part_with_key(*stored, key));
  });
}

// The part at the path, or the last one on the way to it.
const Value& nearest_part(const Value& value, std::span<const std::string> path) {
  const Value* part = path.empty() ? nullptr : part_with_key(value, path.front());
  return part == nullptr ? value : nearest_part(*part, path.subspan(1));
}

// Without such a path, as in the JSON text that an untyped variable gets, the nearest part is unknown.
Value with_part(const Value& value, std::span<const std::string> path, const Value& part) {
  if (path.empty()) return value.is_compound() && part.is_compound() ? part : Value::unknown();
  if (part_with_key(value, path.front()) == nullptr) return Value::unknown();
  return rebuilt(value, [&](const std::string& key, const Value& one) {
    return key == path.front() ? with_part(one, path.subspan(1), part) : one;
  });
}

void add_texts(const Value& value, llvm::function_ref<bool(std::string_view)> counts, runtime::TextSet& out) {
  value.walk([&](std::span<const PathStep>, const Value& part) {
    if (std::string text = runtime::scalar_text(part); !text.empty() && counts(text)) out.insert(std::move(text));
    return true;
  });
}

}  // namespace

std::string UnitOutputs::add(const std::string& directory, const runtime::State& stored,
                             const runtime::PlannedRoot* planned) {
  Outputs& outputs = by_unit_[directory];
  for (const auto& [name, output] : stored.outputs) {
    const Value value = output.value.without_deep_marks();
    if (output.sensitive) secrets_.push_back(value);
    if (planned == nullptr) outputs[name] = {value, output.sensitive || runtime::hides_something(output.hidden)};
  }
  if (planned != nullptr)
    for (const auto& [name, output] : planned->outputs) {
      if (output.value.is_null()) continue;
      runtime::TextSet secrets;
      add_texts(
          output.value, [&](std::string_view text) { return planned->secrets.contains(text); }, secrets);
      outputs[name] = {output.value.without_deep_marks(), output.sensitive || !secrets.empty(),
                       output.changes ? planned : nullptr};
      if (output.sensitive) secrets_.push_back(outputs[name].value);
    }
  runtime::State shown;
  for (const auto& [name, output] : outputs) {
    const auto old = stored.outputs.find(name);
    has_stand_ins_ |= !output.value.is_wholly_known();
    shown.outputs[name] = {
        with_stand_ins(output.value, old == stored.outputs.end() ? nullptr : &old->second.value).without_deep_marks(),
        output.is_secret};
  }
  return runtime::outputs_json(shown);
}

std::vector<const UnitOutputs::Outputs*> UnitOutputs::sources_of(const OutputRead& read) const {
  const auto block = unit_.blocks.find(read.label);
  const std::string directory = block == unit_.blocks.end() ? "" : block->second.directory;
  std::vector<const Outputs*> out;
  for (const auto& [unit, outputs] : by_unit_)
    if (directory.empty() || unit == directory) out.push_back(&outputs);
  return out;
}

UnitOutputs::Output UnitOutputs::value_of(const OutputRead& read) const {
  std::vector<Value> parts;
  bool is_secret = false;
  for (const Outputs* outputs : sources_of(read))
    for (const auto& [name, output] : *outputs) {
      if (!read.path.empty() && name != read.path.front()) continue;
      parts.push_back(nearest_part(output.value, std::span(read.path).subspan(read.path.empty() ? 0 : 1)));
      is_secret |= output.is_secret;
    }
  if (parts.size() == 1 && read.is_direct) return {parts.front(), is_secret};
  return {std::ranges::all_of(parts, &Value::is_wholly_known) ? Value() : Value::unknown(), is_secret};
}

std::string UnitOutputs::obstacle(const OutputRead& read) const {
  const std::string dependency = read.label.empty() ? "a dependency" : fmt::format("dependency `{}`", read.label);
  if (read.input.empty() && !value_of(read).value.is_wholly_known())
    return fmt::format(
        "an output of {} is known only after its apply, and {} uses it elsewhere than for one named input", dependency,
        read.place.file.empty() ? "possibly a file with a computed path or in JSON"
                                : fmt::format("`{}`", repository::last_name(read.place.file)));
  const auto block = unit_.blocks.find(read.label);
  const std::vector<const Outputs*> sources = sources_of(read);
  const auto lacks = [&](const std::string& name) {
    return std::ranges::none_of(sources, [&](const Outputs* outputs) { return outputs->contains(name); });
  };
  bool is_mocked = std::ranges::any_of(sources, &Outputs::empty);
  if (block != unit_.blocks.end()) {
    const repository::Shape& mocks = block->second.mocks;
    // A state omits a null output, and Terragrunt leaves it absent if there are others.
    if (read.is_optional && !is_mocked && !sources.empty() && !block->second.may_merge_mocks) return {};
    is_mocked = !read.path.empty()
                    ? lacks(read.path.front()) && repository::may_have_key(mocks, read.path.front())
                    : (mocks.is_unknown() && (is_mocked || sources.empty())) ||
                          std::ranges::any_of(mocks.fields(), [&](const auto& one) { return lacks(one.first); });
  }
  if (!is_mocked) return {};
  if (block != unit_.blocks.end() && block->second.may_be_disabled && sources.empty())
    return fmt::format("{} has `skip_outputs` or `enabled = false`, so its outputs are mocks", dependency);
  return fmt::format("{} gives {}, so only a mock could stand for it", dependency,
                     read.path.empty() ? "too few outputs" : fmt::format("no output `{}`", read.path.front()));
}

std::string UnitOutputs::obstacle() const {
  for (const OutputRead& read : unit_.reads)
    if (std::string found = obstacle(read); !found.empty()) return found;
  return {};
}

std::optional<std::string> UnitOutputs::unasked_dependency() const {
  for (const OutputRead& read : unit_.reads)
    if (const auto block = unit_.blocks.find(read.label);
        block != unit_.blocks.end() && !(block->second.may_be_disabled && read.is_optional) && sources_of(read).empty())
      return read.label;
  return std::nullopt;
}

runtime::UpstreamRoots::Inputs UnitOutputs::changing_inputs() const {
  runtime::UpstreamRoots::Inputs out;
  for (const OutputRead& read : unit_.reads)
    for (const Outputs* outputs : sources_of(read))
      for (const auto& [name, output] : *outputs)
        if (output.changed_by != nullptr && (read.path.empty() || name == read.path.front()))
          out.emplace(read.input, std::pair(output.changed_by, name));
  return out;
}

std::set<std::string> UnitOutputs::unknown_inputs() const {
  std::set<std::string> out;
  for (const OutputRead& read : unit_.reads)
    if (read.target.empty() && value_of(read).value.is_unknown()) out.insert(read.input);
  return out;
}

Value UnitOutputs::with_unknown_parts(const std::string& name, Value given) const {
  for (const OutputRead& read : unit_.reads)
    if (const Value part = read.input == name ? value_of(read).value : Value(); !part.is_wholly_known())
      given = with_part(given, read.target, part);
  return given;
}

void UnitOutputs::note_secrets(const std::string& name, const Value& given) {
  for (const OutputRead& read : unit_.reads) {
    if ((read.input != name && !read.input.empty()) || !value_of(read).is_secret) continue;
    // If the syntax does not name the input, only a copy shows where the secret has gone.
    runtime::SecretCopies copies(runtime::kOwnObject);
    for (const Value& secret : secrets_) copies.add(secret);
    runtime::TextSet texts;
    add_texts(
        nearest_part(given, read.target),
        [&](std::string_view text) { return !read.input.empty() || copies.is_in(text); }, texts);
    if (!texts.empty() || !read.input.empty()) secret_inputs_[name].merge(texts);
  }
}

void UnitOutputs::revise_inputs(Compilation& c, const Environment& own) {
  const std::set<std::string> unknown = unknown_inputs();
  for (const load::Variable& variable : c.terraform().root().variables) {
    const std::string name(c.names.text(variable.name.id));
    const auto found = c.inputs.find(variable.name.id);
    const bool is_given = found != c.inputs.end();
    // Terragrunt passes `null` in a file.
    if (own.find("TF_VAR_" + name) ||
        (is_given && found->second.origin != frontend::VariableOrigin::Environment && !found->second.value.is_null()))
      continue;
    if (!is_given && !unknown.contains(name)) continue;
    const Value given =
        is_given ? with_unknown_parts(name, found->second.given.without_deep_marks()) : Value::unknown();
    note_secrets(name, given);
    if (given.is_wholly_known()) continue;
    const Result<Value> value = convert_with_defaults(given, variable.type);
    const MarkSet marks = (variable.sensitive ? MarkSet::Sensitive : MarkSet::None) |
                          (variable.ephemeral ? MarkSet::Ephemeral : MarkSet::None);
    c.inputs[variable.name.id] = {
        (value.ok() ? *value : Value::unknown(variable.type.type.without_optional())).with_marks(marks),
        given.with_marks(marks),
        frontend::VariableOrigin::Environment,
        {}};
  }
}

}  // namespace pravo::driver
