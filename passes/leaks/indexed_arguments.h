// What the schema index says of an argument that takes an ephemeral value, while its provider is not installed.
#pragma once

#include <cstdint>
#include <string_view>

#include "ir/program/program.h"
#include "ir/schema/schema.h"

namespace pravo::passes {

enum class IndexedArgument : uint8_t {
  Other,
  WriteOnly,
  Missing,  // so lowering has reported the name
};

// `path` has the nested blocks too: "http_check.auth_info.password_wo". `schemas` may be null.
IndexedArgument find_indexed_argument(const Program& program, const ResourceInfo& info, std::string_view path,
                                      SchemaSource* schemas);

}  // namespace pravo::passes
