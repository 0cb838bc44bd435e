// Rename in specifications. A label is part of addresses, and through a comprehension it can become a value, so the
// result is evaluated before it is offered: each object must keep its arguments, and each resource its address or
// get a `$from`.
#pragma once

#include <span>

#include "tools/driver/editor/cue/cue_index.h"

namespace pravo::driver::editor {

// A specification that has the file, with the name at the cursor.
struct CueCursor {
  CueModel* model = nullptr;
  const CueIndex* index = nullptr;
  const CueName* name = nullptr;
};

// Why the name cannot be renamed, whatever the new name; empty if it may be possible.
std::string cue_rename_refusal(const CueCursor& cursor);

// `cursors` has one entry for each specification that uses the file, and is not empty.
RenameResult rename_in_cue(Workspace& workspace, std::span<const CueCursor> cursors, std::string_view new_name);

}  // namespace pravo::driver::editor
