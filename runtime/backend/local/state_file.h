// The file of a local state. It is written in place, because a Terraform that waits for the lock has it open already
// (docs/decisions/state-in-place.md).
#pragma once

#include <expected>
#include <string>
#include <string_view>

#include "runtime/support/file_io.h"

namespace pravo::runtime {

// The file that holds the new contents of the state at `path` during a write.
std::string state_copy_path(const std::string& path);

// As read_file_or_empty(), but never returns half of a write: it takes the copy while the state is marked as being
// written.
std::expected<std::string, FileError> read_state_file(const std::string& path);

// For the holder of the lock. `mode` is that of the copy.
std::expected<void, FileError> overwrite_state_file(const std::string& path, std::string contents, mode_t mode);

// For the holder of the lock. Completes the write of a killed run, so that Terraform can read the state too.
void finish_state_write(const std::string& path);

}  // namespace pravo::runtime
