// Keeps the values of undeclared secrets out of the errors of constant evaluation.
#pragma once

#include <string>

#include "ir/program/program.h"

namespace pravo::passes {

// Whether a value is computed, within its module, from a variable, local or attribute that is named like a secret.
bool reads_named_secret(const Program& program, const ModuleBody& body, InstId value);
// The message of a failure at such a value, with `...` for each quotation that is no name of the program.
std::string without_named_secrets(const Program& program, const ModuleBody& body, InstId value, std::string message);

}  // namespace pravo::passes
