// Several roots may report the same finding in a module or file that they share.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "tools/driver/check/finding.h"

namespace pravo::driver {

class UniqueFindings {
 public:
  // Of equal findings the first is kept, unless a later one is more severe. `root` is the directory that was checked.
  // An argument that stores the secrets of several roots is one finding, whatever their order. So is a secret output
  // that several roots read.
  void add(Finding finding, const std::string& root);
  // A declaration or a value in a file that several roots read is unused only if each of them says so.
  void add_reader(const std::string& path, const std::string& root) { readers_[path].insert(root); }
  std::vector<Finding> take();

 private:
  std::vector<Finding> findings_;
  std::unordered_map<std::string, size_t> index_;
  std::unordered_map<std::string, std::set<std::string>> readers_;  // by path
  std::unordered_map<size_t, std::set<std::string>> reporters_;     // of the findings that all readers must share
};

}  // namespace pravo::driver
