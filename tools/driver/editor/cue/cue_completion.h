// Completion in specifications: fields from schemas and definitions, members after a dot, visible names and imports.
#pragma once

#include "tools/driver/editor/cue/cue_model.h"

namespace pravo::driver::editor {

Completions complete_cue(Workspace& workspace, const std::string& root, const std::string& path, uint32_t offset);

}  // namespace pravo::driver::editor
