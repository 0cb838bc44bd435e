// What `pravoc schema` prints.
#pragma once

#include <optional>
#include <string>

#include "ir/schema/index_values.h"
#include "ir/schema/schema.h"

namespace pravo::cli {

enum class SchemaSyntax : uint8_t { Terraform, Cue };

// The block in braces after `header`. In a very large one, each nested block is replaced by the command that shows it,
// which extends the argument `path`.
std::string schema_text(const std::string& header, const SchemaBlock& block, const std::optional<IndexedValues>& values,
                        const std::string& path, SchemaSyntax syntax);

// The body of a nested block or attribute, or null.
const SchemaBlock* nested_schema(const SchemaBlock& block, std::string_view name);

}  // namespace pravo::cli
