// Reads each Terragrunt unit once in a run over many directories.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

#include "frontend/terraform/load/thread_scope.h"
#include "tools/driver/repository/terragrunt_unit.h"

namespace pravo::repository {

// Does not notice changes. Thread safe.
class UnitCache {
 public:
  // As read_terragrunt_unit(), through the cache of this thread if there is one.
  static std::shared_ptr<const TerragruntUnit> read(const std::string& directory, const std::string& top);

 private:
  std::mutex mutex_;
  std::map<std::pair<std::string, std::string>, std::shared_ptr<const TerragruntUnit>> units_;
};

using ScopedUnitCache = load::ThreadScope<UnitCache>;

}  // namespace pravo::repository
