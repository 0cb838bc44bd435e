// The path that a file function is given, where the source spells it out.
#pragma once

#include <optional>
#include <string>

#include "ir/program/program.h"

namespace pravo::passes {

// The value that a chain of local values stands for.
InstId behind_locals(const ModuleBody& body, InstId id);

// Nothing unless it is made only of literals, `path.module` and `path.root`, so it never holds a marked value.
std::optional<std::string> written_path(const Program& program, const ModuleBody& body, InstId id);

}  // namespace pravo::passes
