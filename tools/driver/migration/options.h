// What the user has chosen for the migration of secrets.
#pragma once

#include <set>
#include <string>

namespace pravo::driver {

struct MigrationOptions {
  std::set<std::string> rotate;  // the resources of the root module whose secrets may get new values
  bool is_library = false;       // so its callers are not known
  bool explains = true;          // attach_fixes() sets it
};

}  // namespace pravo::driver
