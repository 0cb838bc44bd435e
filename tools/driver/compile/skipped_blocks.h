// Blocks of newer language versions, such as `language`, are not lowered, so the passes miss the references in them.
#pragma once

#include "ir/diagnostics/diagnostics.h"

namespace pravo::driver {

// Removes the warnings about unused declarations that such a block of the same module refers to.
void drop_unused_of_skipped_blocks(const SourceManager& sources, Diagnostics& diags);

}  // namespace pravo::driver
