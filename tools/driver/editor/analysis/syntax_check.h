// What a keystroke renews in a large root that cannot be sliced.
#pragma once

#include <set>
#include <string>

#include "tools/driver/editor/analysis/findings_by_file.h"

namespace pravo::driver {

std::vector<Finding> syntax_errors(const std::string& path, std::string_view text);

// Replaces the syntax errors of a file in native syntax. Its other findings move with the text.
void renew_syntax_errors(const std::string& path, const std::string& before, const std::string& after,
                         FindingsByFile& findings, std::set<std::string>& touched);

}  // namespace pravo::driver
