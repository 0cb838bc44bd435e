// Schemas with every nesting mode, and how the provider `ledger` plans and completes their values.
//
// Every object in them, at any depth, has these attributes:
//
//   text      optional                    secret    optional and sensitive
//   chosen    optional and computed       pinned    optional; once it is set, a change replaces the resource
//   derived   computed                    token_wo  write-only; not in a set, a `dynamic_` block or a data source
//   any       optional, of any type; not in a collection, except in `dynamic_list_block` and `dynamic_map_block`
//
// The resource and its direct children also contain:
//
//   single_block, group_block, list_block, set_block, map_block   nested blocks
//   single_attr, list_attr, set_attr, map_attr                    nested attributes, with Nesting::Everything
//   list_objects, set_objects                                     attributes that are collections of objects
//
// `set_objects` is optional and computed, and has one default element, so null and empty have different results. Only
// the resource itself has the two `dynamic_` blocks, and `computed_attr`, an optional and computed nested list.
#pragma once

#include <cstdint>
#include <vector>

#include "ir/schema/schema.h"

namespace pravo::testing {

// Attributes can be written as blocks only in a schema that has no nested attributes.
enum class Nesting : uint8_t { Everything, BlocksOnly };

// `own` are further top-level attributes.
Schema nested_schema(Nesting nesting, bool write_only, std::vector<SchemaAttribute> own);

// `proposed` without write-only values. Unless it would become `prior` again, what the provider computes is unknown.
Value plan_nested_values(const SchemaBlock& schema, const Value& prior, const Value& proposed);

// `object` with a value for each computed attribute that is null or unknown.
Value complete_nested_values(const SchemaBlock& schema, const Value& object);

// The paths of `pinned` values that change. In a set or an unknown value, it is the path of the whole.
std::vector<Path> changed_pins(const Value& prior, const Value& planned);

}  // namespace pravo::testing
