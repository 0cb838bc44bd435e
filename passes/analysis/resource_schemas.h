// Which schema a block of a program has. A type whose provider is not known has none: then an attribute is taken for
// write-only when its name ends in `_wo`, as providers name them.
#pragma once

#include "ir/program/program.h"
#include "ir/schema/schema.h"

namespace pravo::passes {

// The body of a resource, data or ephemeral block, or null where nothing is known. `source` may be null: built-in
// providers are known without.
const SchemaBlock* find_schema(const Program& program, const ResourceInfo& info, SchemaSource* source);

// The convention for write-only arguments.
inline bool is_write_only_name(std::string_view name) { return name.ends_with("_wo"); }

// Whether only its name says that an argument is write-only. `schema` may be null, or that of another release, which
// lacks the argument.
inline bool is_assumed_write_only(const SchemaBlock* schema, std::string_view name) {
  return is_write_only_name(name) &&
         (schema == nullptr || (schema->attribute(name) == nullptr && schema->block(name) == nullptr));
}

// By the schema, or else by its name.
inline bool is_write_only(const SchemaBlock* schema, std::string_view name) {
  const SchemaAttribute* attribute = schema == nullptr ? nullptr : schema->attribute(name);
  return attribute != nullptr ? attribute->write_only : is_assumed_write_only(schema, name);
}

// Whether an argument is the `input` of a `store` block: write-only, but recorded as its output. `path` is as
// for_each_argument() gives it.
inline bool is_store_input(const ResourceInfo& info, std::string_view path, std::string_view name) {
  return info.stores && path == "store." && name == "input";
}

}  // namespace pravo::passes
