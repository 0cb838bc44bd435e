// The outline of a CUE file, from its syntax alone.
#pragma once

#include <string>
#include <vector>

#include "tools/driver/editor/queries.h"

namespace pravo::driver::editor {

std::vector<DocumentSymbol> cue_outline(const std::string& text);

}  // namespace pravo::driver::editor
