// The directory search of `fileset`.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "ir/eval/eval_host.h"

namespace pravo::functions {

// A file on which `found`, the result of `fileset`, differs from a plain reading of its arguments.
struct SurprisingFile {
  std::string name;
  bool is_included;
};
std::optional<SurprisingFile> find_surprising_file(EvalHost& host, std::string directory, std::string_view pattern,
                                                   std::span<const std::string> found);

}  // namespace pravo::functions
