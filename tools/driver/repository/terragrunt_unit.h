// What a `terragrunt.hcl` refers to, without running Terragrunt or any command that the file names.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tools/driver/repository/generate_blocks.h"
#include "tools/driver/repository/shape.h"
#include "tools/driver/repository/state_address.h"

namespace pravo::repository {

// Paths are absolute patterns.
struct TerragruntUnit {
  bool unreadable = false;  // a file of it is missing or has a syntax error
  bool opaque = false;      // it may depend on any file: its source or an include is computed, or it is not HCL
  bool has_source = false;
  bool generates_backend = false;
  bool generates_state_read = false;
  std::set<std::string> modules;       // what a local `source` may be
  std::set<std::string> packaged;      // the paths after `//` in a `source` that is not known to be local
  std::set<std::string> includes;      // exact
  std::set<std::string> files;         // included, read, or looked for
  std::set<std::string> dependencies;  // directories of other units
  std::vector<Shape> values;           // of inputs, hooks and commands, which may name more files
  std::optional<StateAddress> state;   // of `remote_state`
  // By label. The file of `remote_state` is not among them: it has only a backend.
  std::map<std::string, GeneratedFile> generated;
};

bool is_terragrunt_name(std::string_view name);
bool is_terragrunt_directory(const std::string& directory);

// `directory` is absolute.
std::shared_ptr<const TerragruntUnit> terragrunt_unit(const std::string& directory);

}  // namespace pravo::repository
