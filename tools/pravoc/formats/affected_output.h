// The result of `pravoc affected` as text and as JSON.
#pragma once

#include <string>

#include "tools/driver/affected/affected.h"
#include "tools/driver/affected/groups.h"

namespace pravo::cli {

// One directory on each line.
std::string affected_text(const affected::AffectedRoots& result, bool with_reasons);
// For each stage, a list of jobs as in affected_matrix().
std::string affected_groups(const std::vector<affected::Stage>& stages);
std::string affected_json(const affected::AffectedRoots& result);
// A matrix of GitHub Actions, in which a job has several roots if there are too many.
std::string affected_matrix(const affected::AffectedRoots& result);
// For standard error.
std::string affected_warnings(const affected::AffectedRoots& result, bool with_json);

}  // namespace pravo::cli
