// The literals of a CUE file that a source excerpt must not show.
#pragma once

#include <vector>

#include "ir/diagnostics/source.h"

namespace pravo::cue {

// The contents of strings and bytes, in source order: all within a field that selects `#Ephemeral`
// or is named `*_wo`, and those that looks_secret() takes for secrets. Works on tokens, so also on a file with syntax
// errors. None for a file whose name does not end in `.cue`.
// `with_ephemeral` adds all literals of ephemeral resources, whatever they look like.
std::vector<SourceRange> secret_literals(const SourceManager& sources, FileId file, bool with_ephemeral = true);

}  // namespace pravo::cue
