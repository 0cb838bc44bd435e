// The key providers of the encryption settings, as recipients of secrets for `check -prove`.
#pragma once

#include <vector>

#include "tools/driver/compile/compile.h"

namespace pravo::driver {

// Errors in the settings are left to lowering.
std::vector<passes::OutsideRecipient> key_recipients(Compilation& compilation);

}  // namespace pravo::driver
