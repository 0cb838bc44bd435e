// What `check -prove` says of the secrets of a configuration, for people and for programs.
#pragma once

#include <string>

#include <nlohmann/json.hpp>

#include "tools/driver/compile.h"
#include "tools/pravoc/terminal/terminal.h"

namespace pravo::cli {

// Each secret with the places that it reaches, and who is trusted with it.
std::string proof_text(const driver::Compilation& compilation, const Terminal& terminal);

// The elements of `secrets` in the document of `check -json`:
//   {name, mark, range, proved, places: [{kind, name, trusted, range, assumed}]}
void add_secrets(const driver::Compilation& compilation, nlohmann::ordered_json& secrets);

// The elements of `unseen` in that document: {kind, name, release}
void add_proof_gaps(const driver::Compilation& compilation, nlohmann::ordered_json& gaps);

}  // namespace pravo::cli
