// What differs when the tarball's launcher has started the program (docs/decisions/tarball.md).
#pragma once

#include <string>

namespace pravo::cli {

// Call it before any thread starts.
void adapt_to_bundle();

// The file to execute for another pravoc.
std::string own_executable();

}  // namespace pravo::cli
