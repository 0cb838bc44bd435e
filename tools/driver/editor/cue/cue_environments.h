// The value of a name of a specification in each of its environments and instances.
#pragma once

#include <string>
#include <vector>

#include "tools/driver/editor/analysis/workspace.h"
#include "tools/driver/editor/cue/cue_model.h"
#include "tools/driver/editor/value_table.h"
#include "tools/driver/secrets/cue_secret_sources.h"

namespace pravo::driver::editor {

// The environments of a root are those of `pravoc.hcl`, and the values of its tags that `check` tries.
// `secrets` gets those of all of them.
ValueTable cue_value_table(Workspace& workspace, const std::vector<std::string>& roots, const std::string& path,
                           uint32_t offset, CueSecretTexts& secrets);

}  // namespace pravo::driver::editor
