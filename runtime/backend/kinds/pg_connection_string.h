// Connection strings, read as the PostgreSQL driver of Terraform reads them. libpq's own parser quotes the string in
// its errors, and refuses the server settings that this driver passes on.
#pragma once

#include <expected>
#include <map>
#include <string>
#include <string_view>

#include "runtime/support/outcome.h"

namespace pravo::remote::pg {

// By libpq's keywords. Any other name is a setting of the server.
using Parameters = std::map<std::string, std::string>;

// `text` is a URL or a list of `keyword=value`. A failure quotes nothing of it.
std::expected<Parameters, Failure> written_parameters(std::string_view text);

// "host:port/database".
std::string database_name(const Parameters& parameters);

// For StateName::server. What the string leaves to the environment is unknown.
std::string server_of_connection_string(std::string_view text);

}  // namespace pravo::remote::pg
