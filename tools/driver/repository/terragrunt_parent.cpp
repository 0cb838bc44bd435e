#include "tools/driver/repository/terragrunt_parent.h"

#include <fstream>
#include <string>

#include <re2/re2.h>

namespace pravo::repository {

// It sets no variable that would tell. A version manager may stand between the two.
bool is_started_by_terragrunt() {
  std::string name;
  for (std::string process = "self"; !name.starts_with("terragrunt");) {
    std::string status;
    std::getline(std::ifstream("/proc/" + process + "/stat"), status);
    if (!RE2::PartialMatch(status, R"(\((.*)\) . (\d+))", &name, &process)) return false;
  }
  return true;
}

}  // namespace pravo::repository
