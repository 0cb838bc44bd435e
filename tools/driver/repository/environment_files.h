// Finds the variable files and backend files of a root, and groups them by the names of environments.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "tools/driver/compile/root_description.h"
#include "tools/driver/repository/file_contents.h"

namespace pravo::repository {

using NameSet = std::set<std::string>;

// Paths start at the root.
struct EnvironmentFiles {
  std::string root;  // its real directory
  NameSet declared;  // its variables
  NameSet required;  // without secrets, and without those that automatic files set
  driver::RootEnvironment common;
  std::map<std::string, driver::RootEnvironment> named;
  std::vector<std::string> unassigned;  // all other variable files
  std::map<std::string, FileContents> scanned;

  const FileContents& contents(const std::string& path);
  bool sets_any(const std::string& path, const NameSet& names);
  bool sets(const driver::RootEnvironment& environment, const std::string& name);
};

EnvironmentFiles find_environment_files(const driver::Compilation& compilation);

// `prod` for `envs/terraform-prod.tfvars`.
std::string distinctive_part(std::string_view path);
// A file or an entry of this name holds what all environments share.
bool is_common_name(const std::string& name);
// Such as `backend.tfvars` or `backends/prod.hcl`.
bool has_name_of_backend_file(std::string_view path);
// No run passes a file such as `example.tfvars`.
bool is_sample_file(std::string_view path);

}  // namespace pravo::repository
