#include "runtime/state/legacy_outputs.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "ir/value/json_codec.h"
#include "runtime/support/json_fields.h"

namespace pravo::runtime {

namespace {

using LegacyOutputs = std::map<std::string, StateOutput>;

// The format has no element types. Terraform infers a list or a map where all elements have one type.
Type legacy_output_type(const Value& value) {
  if (!value.is_compound() || value.length() == 0) return value.type();
  const Type first = value.element(0).type();
  if (first.is_dynamic() || !std::ranges::all_of(value.elements(), [&](const Value& v) { return v.type() == first; }))
    return value.type();
  const Type element = legacy_output_type(value.element(0));
  return value.kind() == ValueKind::Tuple ? Type::list(element) : Type::map(element);
}

StateOutput read_legacy_output(JsonReader& reader, std::string_view text) {
  StateOutput output;
  std::string_view json;
  read_members(reader, [&](std::string_view key) {
    if (key == "value")
      json = read_raw(reader, text);
    else if (key == "sensitive")
      output.sensitive = read_flag(reader);
    else
      reader.skip_value();
  });
  Result<Value> value = decode_json(json);
  if (value.ok()) value = decode_typed_json(json, legacy_output_type(*value));
  if (value.ok())
    output.value = value->with_marks(output.sensitive ? MarkSet::Sensitive : MarkSet::None);
  else
    reader.fail("malformed output");
  return output;
}

void read_legacy_module(JsonReader& reader, std::string_view text, LegacyOutputs& of_root) {
  std::vector<std::string> path;
  LegacyOutputs outputs;
  read_members(reader, [&](std::string_view key) {
    if (key == "path")
      read_elements(reader, [&] { path.push_back(read_text(reader)); });
    else if (key == "outputs" && reader.peek() != JsonReader::Token::Null)
      read_members(reader, [&](std::string_view name) { outputs.emplace(name, read_legacy_output(reader, text)); });
    else
      reader.skip_value();
  });
  if (path.size() == 1 && path.front() == "root") of_root = std::move(outputs);
}

}  // namespace

std::optional<LegacyOutputs> parse_legacy_outputs(std::string_view text) {
  constexpr uint64_t kLegacyVersion = 3;
  JsonReader reader(text);
  uint64_t version = 0;
  LegacyOutputs outputs;
  const bool good = read_members(reader, [&](std::string_view key) {
    if (key == "version")
      version = read_count(reader);
    else if (key == "modules")
      read_elements(reader, [&] { read_legacy_module(reader, text, outputs); });
    else
      reader.skip_value();
  });
  if (!good || version != kLegacyVersion || reader.peek() != JsonReader::Token::End) return std::nullopt;
  return outputs;
}

}  // namespace pravo::runtime
