// Expands the directory arguments of `check`.
#pragma once

#include <set>
#include <string>
#include <vector>

namespace pravo::driver {

struct RootCandidates {
  std::vector<std::string> arguments;    // without `/...`
  std::vector<std::string> directories;  // in the order of the arguments, then of their paths
  // An argument was `DIR/...`. A directory that another one calls or imports is then no root.
  bool from_pattern = false;
  std::string error;
  std::vector<std::string> hcl_files{};  // below `DIR/...`: those that may be Terragrunt's
  std::vector<std::string> linking{};    // below `DIR/...`: the directories where a configuration file may be a link
};

// `DIR/...` stands for every directory with source files in or below DIR. No argument stands for `.`.
RootCandidates find_source_directories(const std::vector<std::string>& arguments);
// The same without the shared_file_directories(), unless an argument names one.
RootCandidates find_roots(const std::vector<std::string>& arguments);

// The real paths of the directories that only hold files for `linking` to share: each configuration, variable and test
// file is the target of a symbolic link there, and nothing shows that the directory is run itself.
std::set<std::string> shared_file_directories(const std::vector<std::string>& linking);

}  // namespace pravo::driver
