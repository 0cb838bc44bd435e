// Expands the directory arguments of `test`.
#pragma once

#include <string>
#include <vector>

namespace pravo::driver {

struct TestedModules {
  std::vector<std::string> directories;
  std::vector<std::string> strays;  // directories whose test files belong to no module
  std::string error;
};

// `DIR/...` stands for each module that has test files, beside its configuration or in `test_directory`.
TestedModules find_tested_modules(const std::vector<std::string>& arguments, const std::string& test_directory);

}  // namespace pravo::driver
