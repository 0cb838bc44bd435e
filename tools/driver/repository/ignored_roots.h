// The roots that `DIR/...` leaves out because Git ignores them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/driver/repository/directories.h"

namespace pravo::repository {

inline constexpr std::string_view kIgnoredRootAdvice =
    "Git ignores it; name it as an argument to include it, or add it to `exclude` in `pravoc.hcl`";

// For each ignored directory, the nearest root in or below it that has a backend or a state, and that no argument has
// selected. An ignored tree may be huge, so the search gives up early.
std::vector<std::string> find_ignored_roots(const RootCandidates& found);

}  // namespace pravo::repository
