// The commit that an apply records, and the lines that were edited since.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "runtime/exec/core/run_context.h"
#include "runtime/state/state.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Asks Git in the background, so that the run does not wait for it.
std::function<runtime::Revision()> find_revision(const std::string& directory, const Environment& environment);

// Nothing unless the last apply recorded a commit that had all of its configuration.
std::optional<runtime::Edits> edits_since_last_apply(const runtime::State& state, const Compilation& compilation,
                                                     const std::string& directory);

}  // namespace pravo::driver
