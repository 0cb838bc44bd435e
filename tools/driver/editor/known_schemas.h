// The schemas that completion and hover use.
#pragma once

#include <string_view>

#include "ir/schema/index_match.h"

namespace pravo::driver::editor {

// best_known_schema(), with all the names of the indexed release that `choice` leads to. `exact` may be null.
const ProviderSchema* provider_schema_for_queries(SchemaSource* exact, std::string_view address,
                                                  const ReleaseChoice& choice = {});

// The arguments of a `backend` block. Null for a backend that pravoc does not have.
const SchemaBlock* backend_schema(std::string_view type);

}  // namespace pravo::driver::editor
