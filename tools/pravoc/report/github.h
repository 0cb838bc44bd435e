// Findings as workflow commands of GitHub Actions, which become annotations.
#pragma once

#include <string>
#include <vector>

#include "tools/pravoc/report/check_listing.h"
#include "tools/pravoc/report/ci_report.h"

namespace pravo::cli {

std::string render_github(const std::vector<driver::Finding>& findings, Listing listing, RepositoryPaths& paths);

}  // namespace pravo::cli
