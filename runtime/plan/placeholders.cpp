// A `dynamic` block over an unknown collection may be planned as one block (kPlaceholder), which promises no number.
#include "runtime/plan/rules.h"

namespace pravo::runtime {

namespace {

Value blocks_without_placeholders(const SchemaNestedBlock& schema, bool is_attribute, const Value& planned,
                                  const Value& config) {
  if (schema.nesting == NestingMode::Single || schema.nesting == NestingMode::Group) {
    const bool absent = config.equals_raw(empty_nested(schema));
    return absent ? Value::unknown(planned.type()) : without_placeholders(schema.block, planned, config);
  }
  if (!config.is_compound() || config.length() != planned.length())
    return is_attribute ? Value::unknown(planned.type()) : planned;
  if (planned.kind() != ValueKind::List) return planned;
  std::vector<Value> elements;
  for (size_t i = 0; i < planned.length(); ++i)
    elements.push_back(without_placeholders(schema.block, planned.element(i), config.element(i)));
  return Value::list(planned.type().element(), std::move(elements));
}

}  // namespace

Value without_placeholders(const SchemaBlock& schema, const Value& planned, const Value& config) {
  if (!planned.is_compound() || !config.is_compound() || planned.is_wholly_known()) return planned;
  std::vector<Value> values(planned.elements().begin(), planned.elements().end());
  for (size_t i = 0; i < values.size(); ++i) {
    const SchemaNestedBlock* nested = schema.block_or_form(schema.keys[i]);
    if (nested != nullptr && values[i].is_compound() && !values[i].is_wholly_known())
      values[i] = blocks_without_placeholders(*nested, schema.members[i] >= 0, values[i], config.element(i));
  }
  return Value::object(schema.keys, std::move(values));
}

}  // namespace pravo::runtime
