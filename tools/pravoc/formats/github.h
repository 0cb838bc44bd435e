// Findings as workflow commands of GitHub Actions, which become annotations.
#pragma once

#include <string>
#include <vector>

#include "tools/pravoc/formats/ci_report.h"

namespace pravo::cli {

std::string render_github(const std::vector<driver::Finding>& findings, RepositoryPaths& paths);

}  // namespace pravo::cli
