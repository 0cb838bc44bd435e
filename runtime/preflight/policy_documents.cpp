#include "runtime/preflight/policy_documents.h"

#include "ir/cue/pending/boxing.h"
#include "ir/program/walk.h"
#include "ir/value/convert.h"
#include "ir/value/json_codec.h"
#include "ir/value/with_elements.h"

namespace pravo::preflight {

namespace {

using runtime::ValuePlace;

// A character for private use. It is valid JSON only within a string.
constexpr std::string_view kUnknownText = "\uE000";

Value with_unknown_strings(const Value& value) {
  if (value.kind() == ValueKind::String && value.as_string().find(kUnknownText) != std::string_view::npos)
    return Value::unknown(Type::string());
  if (!value.is_compound()) return value;
  std::vector<Value> parts;
  for (size_t i = 0; i < value.length(); ++i) {
    if (value.kind() == ValueKind::Object && value.key(i).view().find(kUnknownText) != std::string_view::npos)
      return Value::unknown();
    parts.push_back(with_unknown_strings(value.element(i)));
  }
  return with_elements(value, std::move(parts));
}

// Between the operations of a specification, objects have reserved keys.
Value without_boxes(const Value& value) {
  if (!value.is_compound()) return value;
  std::vector<Value> parts;
  std::vector<std::pair<Str, Value>> fields;
  for (size_t i = 0; i < value.length(); ++i) {
    if (value.kind() != ValueKind::Object)
      parts.push_back(without_boxes(value.element(i)));
    else if (!value.key(i).view().starts_with('\0'))
      fields.emplace_back(value.key(i), without_boxes(value.element(i)));
    else if (value.key(i).view() != cue::kOrderKey)
      return Value::unknown();
  }
  if (value.kind() != ValueKind::Object) return with_elements(value, std::move(parts));
  return Value::object(std::move(fields)).with_marks(value.marks());
}

Value document_of_template(const ValuePlace& place) {
  std::string text;
  MarkSet marks = MarkSet::None;
  for (uint32_t i = 0; i < place.inst().operand_count; ++i) {
    const Result<Value> part = convert(place.operand(i), Type::string());
    text += part.ok() && part->kind() == ValueKind::String ? part->as_string() : kUnknownText;
    if (part.ok()) marks |= part->marks();
  }
  const Result<Value> decoded = decode_json(text);
  return decoded.ok() ? with_unknown_strings(*decoded).with_marks(marks) : Value::unknown();
}

// Null if it is not set or empty, since the data source then leaves its element out.
const Value* given_argument(const Value& block, std::string_view name) {
  const Value* value = block.find(name);
  return value == nullptr || value->is_null() || (value->is_compound() && value->length() == 0) ? nullptr : value;
}

Value statement_of_block(const Value& block) {
  constexpr std::pair<std::string_view, std::string_view> kElements[] = {{"sid", "Sid"},
                                                                         {"effect", "Effect"},
                                                                         {"actions", "Action"},
                                                                         {"not_actions", "NotAction"},
                                                                         {"resources", "Resource"},
                                                                         {"not_resources", "NotResource"},
                                                                         {"principals", "Principal"},
                                                                         {"not_principals", "NotPrincipal"}};
  if (block.kind() != ValueKind::Object) return Value::unknown();
  std::vector<std::pair<Str, Value>> operators;
  for (const TargetValue& test : target_values(block, {"", {"condition", "test"}, {}}))
    if (test.value.kind() == ValueKind::String) operators.emplace_back(test.value.as_str(), Value::unknown());
  std::vector<std::pair<Str, Value>> elements{{Str("Effect"), Value::string("Allow")},
                                              {Str("Condition"), Value::object(std::move(operators))}};
  for (const auto& [argument, element] : kElements)
    if (const Value* value = given_argument(block, argument)) elements.emplace_back(Str(element), *value);
  return Value::object(std::move(elements));
}

Value document_of_data_source(const Value& config) {
  if (config.kind() != ValueKind::Object) return Value::unknown();
  const Value* blocks = given_argument(config, "statement");
  if (blocks == nullptr || !blocks->is_compound() || given_argument(config, "override_policy_documents") != nullptr ||
      given_argument(config, "override_json") != nullptr)
    return Value::unknown();
  std::vector<Value> statements;
  statements.reserve(blocks->length());
  for (const Value& block : blocks->elements()) statements.push_back(statement_of_block(block));
  return Value::object({{Str("Statement"), Value::tuple(std::move(statements))}}).with_marks(config.deep_marks());
}

Value document_at(const ValuePlace& origin) {
  const Program& program = origin.interpreter->program();
  const Inst& inst = origin.inst();
  if (inst.kind == OpKind::Data &&
      program.text(resource_of(origin.module->body(), origin.id)->type) == "aws_iam_policy_document")
    return document_of_data_source(origin.operand(0));
  if (!origin.selected.empty()) return Value::unknown();
  if (inst.kind == OpKind::Template) return document_of_template(origin);
  const std::string_view function =
      inst.kind == OpKind::Call || inst.kind == OpKind::Cue ? program.text(NameId(inst.payload)) : "";
  if (inst.operand_count != 1) return Value::unknown();
  if (function.ends_with("json.Marshal")) return without_boxes(origin.operand(0));
  return function == "jsonencode" ? origin.operand(0) : Value::unknown();
}

}  // namespace

void add_policy_documents(Subject& subject, const ValuePlace& config) {
  for (const BoundRule& rule : subject.rules->rules) {
    if (rule->kind != PreflightRule::Kind::MustBePolicy || rule.target->path.size() != 1) continue;
    const std::string& argument = rule.target->path.front();
    if (const Value* text = subject.planned.find(argument); text != nullptr && text->is_unknown())
      subject.documents[rule.target] = document_at(find_origin(config.attribute(argument)));
  }
}

}  // namespace pravo::preflight
