#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace pravo::runtime {

// Changes that give up a name, and those that take it, by index in Plan::changes.
struct NameHandover {
  std::vector<size_t> releasers;
  std::vector<size_t> takers;
  std::string rule;  // the pre-flight rule that proves it; empty if the names only may be the same
  bool only_warns = false;
  bool is_name_unknown = false;  // the takers may get any name
};

}  // namespace pravo::runtime
