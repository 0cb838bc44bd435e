#include "runtime/plan/object_name.h"

#include <fmt/format.h>

namespace pravo::runtime {

namespace {

// Empty unless it is known and public.
std::string_view public_text_at(const Value& holder, std::string_view key) {
  if (!holder.is_keyed() || any(holder.marks())) return {};
  const Value* text = holder.find(key);
  if (text == nullptr || text->kind() != ValueKind::String || any(text->marks())) return {};
  return text->as_string();
}

}  // namespace

std::string_view own_name(const Value& object) {
  bool is_unknown = false;
  for (const std::string_view attribute : {"bucket", "identifier", "function_name", "filename", "name"}) {
    if (const std::string_view name = public_text_at(object, attribute); !name.empty()) return name;
    is_unknown |= object.is_keyed() && object.find(attribute) != nullptr && object.find(attribute)->is_unknown();
  }
  // The stored object will be named by that attribute, and not by its tag.
  if (object.kind() != ValueKind::Object || is_unknown) return {};
  // Beside a name, as in IAM, a path is only a folder.
  if (const std::string_view path = public_text_at(object, "path"); !path.empty() && object.find("name") == nullptr)
    return path;
  const Value* tags = object.find("tags");
  return tags == nullptr ? std::string_view() : public_text_at(*tags, "Name");
}

// An attachment or a grant has no name, but its required arguments identify it.
std::set<std::string> likely_names(const SchemaBlock& schema, const Value& object) {
  std::set<std::string> out;
  if (!object.is_compound()) return out;
  const auto add = [&](std::string_view text) {
    if (!text.empty()) out.emplace(text);
  };
  add(own_name(object));
  std::string required;
  for (const SchemaAttribute& attribute : schema.attributes)
    if (const Value* part = object.find(attribute.name);
        attribute.required && part != nullptr && part->kind() == ValueKind::String)
      required += fmt::format("{}={}\n", attribute.name, part->as_string());
  add(required);
  if (!out.empty()) return out;
  // As in `metadata { name = ... }` and `key { path = ... }`.
  for (const SchemaNestedBlock& nested : schema.blocks)
    if (const Value* blocks = object.find(nested.name); blocks != nullptr && blocks->is_compound())
      for (const Value& block : blocks->elements()) add(own_name(block));
  return out;
}

std::string_view conventional_name(const Value& object) {
  if (const std::string_view name = own_name(object); !name.empty() || object.kind() != ValueKind::Object) return name;
  for (const auto& [block, attribute] : {std::pair("metadata", "name"), std::pair("subject", "common_name")})
    if (const Value* list = object.find(block); list != nullptr && list->kind() == ValueKind::List &&
                                                list->length() == 1 && !any(list->marks() | object.marks()))
      return public_text_at(list->element(0), attribute);
  return {};
}

}  // namespace pravo::runtime
