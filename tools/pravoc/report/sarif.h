// Findings as a log in SARIF 2.1.0, the format of code scanning services.
#pragma once

#include <string>
#include <vector>

#include "tools/pravoc/report/ci_report.h"

namespace pravo::cli {

// The findings need their identity.
std::string render_sarif(const std::vector<driver::Finding>& findings, RepositoryPaths& paths);
// What the log of so many findings leaves out; empty if it is complete.
std::string sarif_overflow(size_t findings);

}  // namespace pravo::cli
