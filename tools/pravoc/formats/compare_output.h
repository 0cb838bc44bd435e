// The output of `pravoc compare` (docs/reference/compare.md).
#pragma once

#include <string>
#include <vector>

#include "tools/driver/compare/compare.h"
#include "tools/driver/compare/roots.h"

namespace pravo::cli {

using RootComparisons = std::vector<compare::RootComparison>;

// That of the worst root. Without any root, nothing was compared.
compare::RootComparison::Verdict overall_verdict(const RootComparisons& results);

std::string comparison_text(const compare::RootComparison& result);
std::string comparison_summary(const RootComparisons& results, const compare::ComparedRoots& selection);
std::string comparison_json(const RootComparisons& results, const compare::ComparedRoots& selection);

}  // namespace pravo::cli
