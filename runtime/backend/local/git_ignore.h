// Keeps the state directory of a specification out of Git, which the usual patterns for `*.tfstate` do not.
#pragma once

#include <expected>
#include <string>

#include "runtime/support/file_io.h"

namespace pravo::runtime {

// Only for a new state: a team may have chosen to commit an existing one, and would lose its new records.
std::expected<void, FileError> ignore_new_state(const std::string& directory);

}  // namespace pravo::runtime
