// Several roots may report the same finding in a module or file that they share.
#pragma once

#include <cstddef>
#include <string>
#include <unordered_map>
#include <vector>

#include "tools/driver/check/finding.h"

namespace pravo::driver {

class UniqueFindings {
 public:
  // Of equal findings the first is kept, unless a later one is more severe. `root` is the directory that was checked.
  // An argument that stores the secrets of several roots is one finding, whatever their order.
  void add(Finding finding, const std::string& root);
  std::vector<Finding> take();

 private:
  std::vector<Finding> findings_;
  std::unordered_map<std::string, size_t> index_;
};

}  // namespace pravo::driver
