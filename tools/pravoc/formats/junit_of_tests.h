// The results of `pravoc test` as JUnit XML, with the elements and attributes of `terraform test -junit-xml`.
#pragma once

#include <string>
#include <vector>

#include "tools/driver/tftest/test_suite.h"

namespace pravo::cli {

// The `testsuite` elements of one module.
std::string render_test_suites(const std::vector<driver::FileReport>& files, const driver::Compilation& compilation);
std::string render_test_junit(const std::string& suites);

}  // namespace pravo::cli
