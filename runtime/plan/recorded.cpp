// What is done to objects that were read before anyone compares them.
#include "runtime/plan/rules.h"

namespace pravo::runtime {

namespace {

Value nested_with_defaults(const SchemaNestedBlock& nested, const Value& value) {
  // What can hold values of any type comes from newer providers, who mean what they say.
  if (nested.type.has_dynamic()) return value;
  if (!value.is_compound()) return nested.nesting == NestingMode::Map ? value : empty_nested(nested);
  if (nested.nesting == NestingMode::Single || nested.nesting == NestingMode::Group)
    return with_block_defaults(nested.block, value);
  if (nested.nesting == NestingMode::Map) return value;
  std::vector<Value> elements;
  elements.reserve(value.length());
  for (const Value& element : value.elements()) elements.push_back(with_block_defaults(nested.block, element));
  return nested.nesting == NestingMode::Set ? Value::set(nested.block.type, std::move(elements))
                                            : Value::list(nested.block.type, std::move(elements));
}

}  // namespace

Value with_block_defaults(const SchemaBlock& schema, const Value& object) {
  if (schema.blocks.empty() || !object.is_compound()) return object;
  std::vector<Value> values(object.elements().begin(), object.elements().end());
  for (size_t i = 0; i < values.size(); ++i)
    if (schema.members[i] < 0)
      values[i] = nested_with_defaults(schema.blocks[static_cast<size_t>(-1 - schema.members[i])], values[i]);
  return Value::object(schema.keys, std::move(values));
}

}  // namespace pravo::runtime
