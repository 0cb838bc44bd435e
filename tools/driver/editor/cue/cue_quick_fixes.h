// Edits of a specification that only a person should choose.
#pragma once

#include <optional>

#include "tools/driver/editor/cue/cue_index.h"

namespace pravo::driver::editor {

// Within CueModel::evaluate(). Adds the required arguments that the object declared at `at` lacks, each with its type.
std::optional<QuickFix> cue_missing_arguments_fix(CueModel& model, const CueIndex& index, SourceRange at);

}  // namespace pravo::driver::editor
