// Proves that a rotated secret can be read afterwards, for the migration of `secret-in-state`.
#pragma once

#include "passes/lint/stored_secrets.h"
#include "tools/driver/migration/flow.h"

namespace pravo::driver {

// Whether the argument always writes the generated secret to a secret store, in a form that gives it back.
bool keeps_readable(ProgramSyntax& modules, const passes::ReplaceableArgument& argument,
                    const passes::SecretOrigin& generator);

}  // namespace pravo::driver
