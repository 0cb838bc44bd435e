// passes::SecretUses for a specification, whose constants are folded before they reach the IR.
#pragma once

#include "tools/driver/secrets/cue_secret_sources.h"

namespace pravo::driver {

// Adds the texts of the sources, and all that reaches a secret argument or name through references, structs, lists and
// calls, also with other keys, as in `_passwords[_stage]`. Within Evaluator::run().
void add_cue_secret_texts(CueEvaluation& model, CueSecretTexts& out);

}  // namespace pravo::driver
