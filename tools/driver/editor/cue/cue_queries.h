// Editor queries for specifications.
#pragma once

#include <memory>

#include "tools/driver/editor/queries.h"

namespace pravo::driver {
class Workspace;
}

namespace pravo::driver::editor {

// The result refers to `workspace`.
std::unique_ptr<Queries> cue_queries(Workspace& workspace);

}  // namespace pravo::driver::editor
