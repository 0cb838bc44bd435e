// The schemas that completion and hover use.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "ir/schema/index_match.h"
#include "ir/schema/index_values.h"

namespace pravo::driver::editor {

// By the first of the roots that has a lock file, and by a module's constraints, which may be empty.
ReleaseChoice release_choice(std::span<const std::string> roots, const std::string& address,
                             const std::string& constraints);

// No schema has the allowed values, so they come from the index also after `init`.
std::optional<IndexedValues> values_for_queries(std::string_view address, const ReleaseChoice& choice, IndexedKind kind,
                                                std::string_view type);

// best_known_schema(), with all the names of the indexed release that `choice` leads to. `exact` may be null.
const ProviderSchema* provider_schema_for_queries(SchemaSource* exact, std::string_view address,
                                                  const ReleaseChoice& choice = {});

// The arguments of a `backend` block. Null for a backend that pravoc does not have.
const SchemaBlock* backend_schema(std::string_view type);

}  // namespace pravo::driver::editor
