// Findings as a JUnit XML report: a suite for each file, and a test case for each finding.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/pravoc/report/check_listing.h"
#include "tools/pravoc/report/ci_report.h"

namespace pravo::cli {

// The findings need their identity.
std::string render_junit(const std::vector<driver::Finding>& findings, Listing listing, RepositoryPaths& paths);

// `text` is printable.
std::string escape_junit_text(std::string_view text);
std::string junit_attribute(std::string_view text);

}  // namespace pravo::cli
