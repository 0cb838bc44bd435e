// `check -load-schemas`. The user has asked for exact schemas, so each root that is left without them is an error.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tools/driver/check/check_run.h"

namespace pravo::cli {

class SchemaLoading {
 public:
  // A failure in one root does not stop the others.
  explicit SchemaLoading(const std::vector<std::string>& directories);

  void add_findings(driver::CheckResult& result) const;

 private:
  std::map<std::string, std::string> faults_;  // by directory
};

}  // namespace pravo::cli
