// In JSON, only the provider's schema tells a nested block from an argument, so the loader reads both as arguments.
#pragma once

#include "frontend/terraform/load/declarations.h"
#include "ir/schema/schema.h"

namespace pravo::load {

// The body as native syntax would give it, one level deep. Without a schema, a property counts as a block if it has a
// `dynamic` block or a comment in it, neither of which can be evaluated.
Body resolve_json_blocks(const Body& body, const SchemaBlock* schema, const SourceManager& sources, Names& names,
                         Diagnostics& diags);

// The type of the blocks that a block stands for: `x` for `dynamic "x"`.
NameId generated_type(const Block& block, const Names& names);

// Whether a JSON property declares no block, should it name a block type.
bool is_empty_json_property(const Attribute& attribute);

}  // namespace pravo::load
