// Finds the workspaces that a root names as the keys of a table, as in `local.stages[terraform.workspace]`.
#pragma once

#include <set>
#include <string>

#include "tools/driver/compile/compile.h"

namespace pravo::repository {

struct NamedWorkspaces {
  std::set<std::string> names;
  // Keys that another table lacks. Either no workspace has that name, or its plan fails.
  std::set<std::string> doubtful;
  bool has_fallback = false;  // every lookup also works for other workspaces
};

// Requires a program without errors. The files of `arguments` may hold the tables.
NamedWorkspaces find_named_workspaces(driver::Compilation& compilation,
                                      const std::vector<frontend::VarArgument>& arguments);

}  // namespace pravo::repository
