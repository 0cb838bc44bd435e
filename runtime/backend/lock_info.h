// The JSON object by which Terraform and OpenTofu describe the holder of a lock.
#pragma once

#include <string>
#include <string_view>

#include "runtime/backend/backend.h"

namespace pravo::runtime {

// `path` names the state.
std::string format_lock_info(const LockInfo& info, std::string_view path);
// The fields that can be read; all are empty if the text is something else.
LockInfo parse_lock_info(std::string_view text);
// Adds what is known of the holder to `state-locked`.
void note_holder(Diagnostics::Builder& report, const LockInfo& holder);

}  // namespace pravo::runtime
