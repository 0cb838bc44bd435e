// The directories of a repository that hold configurations, which is what `DIR/...` stands for.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tools/driver/compile/work_tree.h"

namespace pravo::repository {

struct RootCandidates {
  std::vector<std::string> arguments;    // without `/...`
  std::vector<std::string> directories;  // in the order of the arguments, then of their paths
  // An argument was `DIR/...`. roles.h then decides which of the directories are roots.
  bool from_pattern = false;
  std::string error;
  std::set<std::string> named{};  // the directories that an argument without `/...` names
  // The others are those below a `DIR/...`.
  std::vector<std::string> units{};      // the directories with a `terragrunt.hcl`
  std::vector<std::string> hcl_files{};  // that may be Terragrunt's
  std::vector<std::string> variable_files{};
  std::vector<std::string> linking{};  // the directories where a configuration file may be a link
  std::set<std::string> with_tests{};  // the directories that hold test files
  // The nested work trees, the directories that Git ignores, and those whose sources it ignores.
  std::vector<std::string> ignored{};
  std::vector<std::string> hidden{};  // other than those of Git, Terraform and Terragrunt
};

// The DIR of `DIR/...`, and nothing for any other argument.
std::optional<std::string> pattern_directory(const std::string& argument);

// Hidden directories, and those that package managers fill.
bool is_tool_name(std::string_view name);

// Decides what a search leaves out. All paths are real.
class SearchFilter {
 public:
  // If Git ignores `start`, the user has asked for ignored files.
  explicit SearchFilter(const std::string& start);

  bool enters(const std::string& directory);
  bool counts(const std::string& file);
  void include_ignored() { skips_ignored_ = false; }

 private:
  bool is_declared(std::string directory);

  driver::IgnoredPaths ignored_;
  bool skips_ignored_;
};

// `DIR/...` stands for every directory with source files in or below DIR. No argument stands for `.`.
RootCandidates find_source_directories(const std::vector<std::string>& arguments);
// The same for a whole repository, which the user has not asked for. `top` is a real path. It may be a home directory,
// so the search ends after the 50,000 nearest directories.
std::shared_ptr<const RootCandidates> directories_of_repository(const std::string& top);

// The units that the search has left out because they are in hidden directories, unless Git ignores those.
std::vector<std::string> find_hidden_units(const RootCandidates& found);

// The real paths of the directories that only hold files for `linking` to share: each configuration, variable and test
// file is the target of a symbolic link there, and nothing shows that the directory is run itself.
std::set<std::string> shared_file_directories(const std::vector<std::string>& linking);

}  // namespace pravo::repository
