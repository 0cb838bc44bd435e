// The value of a name in each struct that its declaration is a part of.
#pragma once

#include <string>

#include "tools/driver/editor/cue/cue_model.h"
#include "tools/driver/editor/value_table.h"
#include "tools/driver/secrets/cue_secret_sources.h"

namespace pravo::driver::editor {

// Within CueModel::evaluate().
void add_cue_values(CueModel& model, const CueSecretTexts& secrets, SourceRange cursor, const std::string& environment,
                    ValueTable& out);

}  // namespace pravo::driver::editor
