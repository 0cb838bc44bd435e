// passes::SecretUses for a specification, whose constants are folded before they reach the IR.
#pragma once

#include "tools/driver/editor/cue/cue_secret_sources.h"

namespace pravo::driver::editor {

// Adds the texts of the sources, and all that reaches a secret argument or name through references, structs, lists and
// calls, also with other keys, as in `_passwords[_stage]`. Within CueModel::evaluate().
void add_cue_secret_texts(CueModel& model, CueSecretTexts& out);

}  // namespace pravo::driver::editor
