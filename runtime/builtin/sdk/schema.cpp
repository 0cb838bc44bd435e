#include "runtime/builtin/sdk/schema.h"

#include <utility>

namespace pravo::sdk {

namespace {

Attribute make_attribute(std::string name, Type type, std::string description) {
  Attribute out;
  out.schema.name = std::move(name);
  out.schema.type = std::move(type);
  out.schema.description = std::move(description);
  return out;
}

std::vector<SchemaAttribute> schemas_of(const std::vector<Attribute>& attributes) {
  std::vector<SchemaAttribute> out;
  for (const Attribute& attribute : attributes) out.push_back(attribute.schema);
  return out;
}

}  // namespace

Attribute& Attribute::sensitive() {
  schema.sensitive = true;
  return *this;
}

Attribute& Attribute::write_only() {
  schema.write_only = true;
  return *this;
}

Attribute& Attribute::deprecated(std::string use_instead) {
  schema.deprecated = true;
  schema.deprecation_message = use_instead;
  instead = std::move(use_instead);
  return *this;
}

Attribute& Attribute::whole(int64_t at_least, int64_t at_most) {
  is_whole = true;
  least = at_least;
  most = at_most;
  return *this;
}

Attribute& Attribute::one_of(std::vector<std::string> texts) {
  words = std::move(texts);
  return *this;
}

Attribute& Attribute::defaults_to(Value value) {
  schema.computed = true;
  by_default = std::move(value);
  return *this;
}

Attribute& Attribute::objects(NestingMode nesting, std::vector<Attribute> attributes) {
  SchemaObject object;
  object.nesting = nesting;
  object.block.attributes = schemas_of(attributes);
  object.block.finish();
  set_nested(schema, std::move(object));
  inside = std::move(attributes);
  return *this;
}

Attribute& Attribute::replaces() {
  needs_new = [](const Value& prior, const Value& planned) { return !prior.equals_raw(planned); };
  return *this;
}

Attribute& Attribute::constant() {
  stays = true;
  return *this;
}

Attribute required(std::string name, Type type, std::string description) {
  Attribute out = make_attribute(std::move(name), std::move(type), std::move(description));
  out.schema.required = true;
  return out;
}

Attribute optional(std::string name, Type type, std::string description) {
  Attribute out = make_attribute(std::move(name), std::move(type), std::move(description));
  out.schema.optional = true;
  return out;
}

Attribute computed(std::string name, Type type, std::string description) {
  Attribute out = make_attribute(std::move(name), std::move(type), std::move(description));
  out.schema.computed = true;
  return out;
}

Attribute optional_computed(std::string name, Type type, std::string description) {
  Attribute out = optional(std::move(name), std::move(type), std::move(description));
  out.schema.computed = true;
  return out;
}

SchemaBlock Body::schema() const {
  SchemaBlock out;
  out.description = description;
  out.deprecated = !deprecated.empty();
  out.deprecation_message = deprecated;
  out.attributes = schemas_of(attributes);
  for (const Block& block : blocks) {
    SchemaNestedBlock& nested = out.blocks.emplace_back();
    nested.name = block.name;
    nested.nesting = block.nesting;
    nested.min_items = block.min_items;
    nested.max_items = block.max_items;
    nested.block.description = block.description;
    nested.block.attributes = schemas_of(block.attributes);
  }
  out.finish();
  return out;
}

const Attribute* Body::find(std::string_view name) const {
  for (const Attribute& attribute : attributes)
    if (attribute.schema.name == name) return &attribute;
  return nullptr;
}

Path at(std::string_view name) { return {PathStep::attribute(Str(name))}; }

}  // namespace pravo::sdk
