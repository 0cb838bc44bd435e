#include "runtime/show/generated_config.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "ir/value/json_codec.h"
#include "ir/value/quoted.h"
#include "runtime/builtin/terraform/provider.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

// An argument with its value as text, or a nested block.
struct Item {
  std::string name;
  std::string text;
  std::string comment;
  std::vector<Item> block;
  bool is_block = false;

  bool on_one_line() const { return !is_block && text.find('\n') == std::string::npos; }
};

Item argument_item(std::string name, std::string text) {
  Item item;
  item.name = std::move(name);
  item.text = std::move(text);
  return item;
}

// A JSON document in a string is easier to read, and to change, as what it is made of. Only where that makes the very
// same text: a document that is written in another way would be a change.
std::string expression(const Value& value) {
  if (value.kind() == ValueKind::String) {
    std::string_view text = value.as_string();
    if (text.starts_with('{') || text.starts_with('[')) {
      Result<Value> decoded = decode_json(text);
      Result<std::string> again = decoded.ok() ? encode_json(*decoded) : fail(EvalErrorKind::Value, "");
      // Well below the parser's limit on nested brackets.
      constexpr unsigned kDeepest = 100;
      if (again.ok() && *again == text && decoded->depth() <= kDeepest)
        return fmt::format("jsonencode({})", builtin::encode_parsable_expression(*decoded));
    }
  }
  return builtin::encode_parsable_expression(value);
}

bool is_configurable(const SchemaAttribute& attribute) { return !attribute.computed_only() && !attribute.deprecated; }

// The value of an attribute with attributes of its own: without those that the provider makes up, and those that are
// null. Sensitive ones become null.
Value configurable_part(const SchemaBlock& block, const Value& object) {
  if (object.is_null()) return object;
  std::vector<Str> names;
  std::vector<Value> values;
  for (const SchemaAttribute& attribute : block.attributes) {
    const Value* value = object.find(attribute.name);
    if (!is_configurable(attribute) || value == nullptr || value->is_null() || attribute.sensitive) continue;
    Value part = *value;
    if (attribute.nested && attribute.nested->nesting == NestingMode::Single)
      part = configurable_part(attribute.nested->block, *value);
    names.emplace_back(attribute.name);
    values.push_back(std::move(part));
  }
  return Value::object(KeySet(std::move(names)), std::move(values));
}

Value nested_value(const SchemaObject& nested, const Value& value) {
  if (value.is_null()) return value;
  if (nested.nesting == NestingMode::Single) return configurable_part(nested.block, value);
  std::vector<Value> elements;
  for (const Value& element : value.elements()) elements.push_back(configurable_part(nested.block, element));
  if (nested.nesting != NestingMode::Map) return Value::tuple(std::move(elements));
  return Value::object(value.keys(), std::move(elements));
}

std::vector<Item> items_of(const SchemaBlock& schema, const Value& object, bool top, bool chosen) {
  std::vector<Item> out;
  for (const SchemaAttribute& attribute : schema.attributes) {
    if (!is_configurable(attribute)) continue;
    // Providers of the old SDK let an `id` through here that no configuration can set.
    if (top && attribute.name == "id" && attribute.computed) continue;
    const Value& value = *object.find(attribute.name);
    if (chosen && value.is_null() && attribute.computed) continue;
    Item item;
    item.name = attribute.name;
    if (attribute.sensitive || attribute.write_only || any(value.deep_marks())) {
      item.text = "null";
      item.comment = attribute.write_only ? "write-only" : "sensitive";
    } else {
      // To the old SDK an empty text is none.
      const bool empty = value.kind() == ValueKind::String && value.as_string().empty() && !attribute.required;
      item.text = empty ? "null" : expression(attribute.nested ? nested_value(*attribute.nested, value) : value);
    }
    out.push_back(std::move(item));
  }
  for (const SchemaNestedBlock& nested : schema.blocks) {
    const Value& value = *object.find(nested.name);
    if (nested.block.deprecated || value.is_null()) continue;
    const bool single = nested.nesting == NestingMode::Single || nested.nesting == NestingMode::Group;
    for (size_t i = 0; i < (single ? 1 : value.length()); ++i) {
      Item item;
      item.name = nested.name;
      if (nested.nesting == NestingMode::Map) {
        item.name += ' ';
        append_quoted(item.name, value.key(i).view());
      }
      item.is_block = true;
      item.block = items_of(nested.block, single ? value : value.element(i), false, chosen);
      out.push_back(std::move(item));
    }
  }
  return out;
}

// The `=` of arguments that follow each other on lines of their own stand below each other.
void write_items(std::string& out, const std::vector<Item>& items, size_t indent) {
  size_t group_end = 0;
  size_t width = 0;
  for (size_t i = 0; i < items.size(); ++i) {
    const Item& item = items[i];
    out.append(indent, ' ');
    out += item.name;
    if (item.is_block) {
      out += " {\n";
      write_items(out, item.block, indent + 2);
      out.append(indent, ' ');
      out += "}\n";
      continue;
    }
    if (item.on_one_line() && i >= group_end) {
      width = 0;
      for (group_end = i; group_end < items.size() && items[group_end].on_one_line(); ++group_end)
        width = std::max(width, items[group_end].name.size());
    }
    if (item.on_one_line()) out.append(width - item.name.size(), ' ');
    out += " = ";
    for (char c : item.text) {
      out += c;
      if (c == '\n') out.append(indent, ' ');
    }
    if (!item.comment.empty()) out += " # " + item.comment;
    out += '\n';
  }
}

}  // namespace

std::string generate_config(const ResourceAddress& address, const SchemaBlock& schema, const Value& object,
                            std::string_view id, std::string_view provider) {
  std::string out = "# __generated__ by Terraform";
  if (!id.empty()) append_quoted(out.append(" from "), id);
  return escape_controls(out) + "\n" + generate_resource_block(address, schema, object, provider, false) + "\n";
}

std::string generate_resource_block(const ResourceAddress& address, const SchemaBlock& schema, const Value& object,
                                    std::string_view provider, bool chosen) {
  std::string out = fmt::format("resource \"{}\" \"{}\" {{\n", address.type, address.name);
  std::vector<Item> items = items_of(schema, object, true, chosen);
  if (!provider.empty()) items.insert(items.begin(), argument_item("provider", std::string(provider)));
  write_items(out, items, 2);
  return escape_controls(out) + "}";
}

std::string generate_import_block(const ResourceAddress& address, const Value& identity, std::string_view provider) {
  std::string out = "import {\n";
  write_items(out,
              {argument_item("to", address.to_string()), argument_item("provider", std::string(provider)),
               argument_item("identity", builtin::encode_parsable_expression(identity))},
              2);
  return escape_controls(out) + "}";
}

std::string_view generated_header() {
  return "# __generated__ by Terraform\n"
         "# Please review these resources and move them into your main configuration files.\n";
}

}  // namespace pravo::runtime
