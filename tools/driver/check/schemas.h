// What `check` and the editor know of the providers of a root, without starting one. In order of precedence:
//   1. files given with `-schemas`, installed providers and exported_schemas.h: exact, so they cause errors;
//   2. the built-in providers (tools/driver/compile/assumed_schemas.h): they only tell which values are sensitive;
//   3. the index (ir/schema/schema_index.h): partial, so it causes warnings only.
// A caller passes the first to compile_loaded(), which applies the other two.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ir/base/dialect.h"
#include "ir/base/environment.h"
#include "ir/schema/schema.h"

namespace pravo::driver {

// For CompileOptions::schemas. Not thread safe, and it remembers its answers: make a new one after `init`.
// Without `dialect`, that of the directory is detected.
std::unique_ptr<SchemaSource> root_schemas(const std::string& directory, const Environment& environment,
                                           const std::vector<std::shared_ptr<SchemaSource>>& given = {},
                                           std::optional<Dialect> dialect = std::nullopt);

// For completion and hover, never for errors: the best that any of the three knows, or null. `exact` may be null.
const ProviderSchema* best_known_schema(SchemaSource* exact, std::string_view address);

}  // namespace pravo::driver
