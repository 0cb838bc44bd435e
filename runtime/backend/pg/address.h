// The parameters of a connection: those of its string, and the defaults of the environment.
#pragma once

#include <expected>
#include <string_view>

#include "ir/base/environment.h"
#include "runtime/backend/kinds/pg_connection_string.h"

namespace pravo::remote::pg {

// written_parameters(), with the defaults.
std::expected<Parameters, Failure> parse_connection_string(std::string_view text, const Environment& environment);

}  // namespace pravo::remote::pg
