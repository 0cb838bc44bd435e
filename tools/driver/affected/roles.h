// Which directories are roots, and which are parts of other configurations.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tools/driver/affected/selection.h"
#include "tools/driver/affected/survey.h"

namespace pravo::affected {

using repository::Role;

// By directory.
std::map<std::string, Role> find_roles(const std::vector<Survey>& surveys, const Selection& selection);

}  // namespace pravo::affected
