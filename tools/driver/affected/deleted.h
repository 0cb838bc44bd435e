// The directories that had a configuration before the changes, and have none now.
#pragma once

#include <map>
#include <set>
#include <string>

#include "tools/driver/affected/repository.h"

namespace pravo::affected {

struct DeletedDirectories {
  std::set<std::string> all;
  std::set<std::string> roots;                 // those that no changed file called or imported
  std::map<std::string, std::string> renames;  // by a new directory, the root whose files it has
};

DeletedDirectories find_deleted(const Repository& repository);

}  // namespace pravo::affected
