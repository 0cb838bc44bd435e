// Expands the directory arguments of `compare`.
#pragma once

#include <string>
#include <vector>

namespace pravo::compare {

struct ComparedRoots {
  std::vector<std::string> roots;
  std::vector<std::string> left_out;  // below `DIR/...`: specifications, and libraries that nothing calls
  std::string error;
};

ComparedRoots select_roots(const std::vector<std::string>& arguments);

}  // namespace pravo::compare
