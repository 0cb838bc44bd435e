// The functions of encoding/toml.
#pragma once

#include "ir/cue/library/support.h"

namespace pravo::cue {

Result<Data> marshal_toml(Arguments arguments);
Result<Data> unmarshal_toml(Arguments arguments);

}  // namespace pravo::cue
