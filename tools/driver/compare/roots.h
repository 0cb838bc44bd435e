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

// Below `DIR/...`, a module that another directory calls is a root only if it has a backend or a state.
ComparedRoots select_roots(const std::vector<std::string>& arguments);

}  // namespace pravo::compare
