// What `check -prove` says of the secrets of a configuration, for people and for programs.
#pragma once

#include <string>

#include <nlohmann/json.hpp>

#include "tools/driver/check/check_root.h"
#include "tools/pravoc/terminal/terminal.h"

namespace pravo::cli {

// Each secret with the places that it reaches, and who is trusted with it.
std::string proof_text(const driver::CheckedRoot& root, const Terminal& terminal);

// What a compilation with a proof adds to the document of `check -json`:
//   {secrets: [{name, mark, range, proved, places: [{kind, name, trusted, range, assumed}]}],
//    unseen: [{kind, name, release}]}
nlohmann::ordered_json proof_json(const driver::CheckedRoot& root);

}  // namespace pravo::cli
