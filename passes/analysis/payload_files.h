// Files that a configuration only passes on, such as a package whose hash is an argument of a resource.
#pragma once

#include "ir/program/program.h"

namespace pravo::passes {

// Whether `path` is the first argument of a call that reads such a file: the path is fixed, the call is unconditional,
// and its result reaches blocks or outputs through operations that test nothing. Then no contents of the file could
// stop a run that evaluates none of those.
bool is_path_of_payload(const Program& program, SourceRange path);

}  // namespace pravo::passes
