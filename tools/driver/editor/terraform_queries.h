// Editor queries for the Terraform language: configuration, variable and test files.
#pragma once

#include <memory>

#include "tools/driver/editor/queries.h"

namespace pravo::driver {
class Workspace;
}

namespace pravo::driver::editor {

// The result refers to `workspace`.
std::unique_ptr<Queries> terraform_queries(Workspace& workspace);

}  // namespace pravo::driver::editor
