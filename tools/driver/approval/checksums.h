// The checksums by which a change set fixes the values that it does not hold.
#pragma once

#include <string>

#include "runtime/plan/secret_flow.h"
#include "tools/driver/run/run.h"

namespace pravo::driver {

// It detects a mistake, but is too short to confirm the guess of a password that nobody has declared.
std::string input_checksum(const Value& value, const std::string& salt);

// Declared and guessed. Requires a plan whose secrets were traced.
runtime::TextSet secrets_of_plan(const Run& run, const runtime::Plan& plan);
bool has_secret_part(const Value& value, const runtime::TextSet& secrets);

}  // namespace pravo::driver
