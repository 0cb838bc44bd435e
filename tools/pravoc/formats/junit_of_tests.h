// The results of `pravoc test` as JUnit XML, with the elements and attributes of `terraform test -junit-xml`.
#pragma once

#include <string>
#include <vector>

#include "tools/driver/tftest/test_suite.h"

namespace pravo::cli {

std::string render_test_junit(const std::vector<driver::FileReport>& files, const driver::Compilation& compilation);

}  // namespace pravo::cli
