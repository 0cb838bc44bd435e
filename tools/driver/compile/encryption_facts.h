// What `check` knows of the encryption settings without evaluating them. Their errors are left to lowering.
#pragma once

#include <vector>

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// The key providers, as recipients of secrets for `check -prove`.
std::vector<passes::OutsideRecipient> key_recipients(Compilation& compilation);
// Whether every state that a run writes is encrypted.
bool encrypts_state(Compilation& compilation);

}  // namespace pravo::driver
