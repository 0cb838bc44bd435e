// The options of plan, apply, destroy, refresh and import.
#pragma once

#include <string>
#include <vector>

#include "tools/driver/run/workflows.h"

namespace pravo::cli {

struct RunOptions : driver::RunRequest {
  std::vector<std::string> exclude_files;
  std::vector<std::string> adopt;  // with `replace` and `dismiss`, the decisions of `recover`
  std::vector<std::string> dismiss;
  std::vector<std::string> roots;  // of `plan DIR/...`
  std::string since;
  std::vector<std::string> only;
  bool markdown = false;
  bool timings = false;
  std::string timings_out;
  bool input = true;
  bool detailed_exitcode = false;
  bool json = false;
  bool ignore_remote_version = false;  // taken for Terraform's sake: it is about backends that are not local
};

}  // namespace pravo::cli
