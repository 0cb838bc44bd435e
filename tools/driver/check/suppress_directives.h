// Reads the `pravoc:ignore` and `tflint-ignore` comments of a file.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "ir/diagnostics/diagnostics.h"

namespace pravo::driver {

// Suppresses the findings with this id that start in the bytes [begin, end) of the file.
struct IgnoredRange {
  std::string_view id;
  uint32_t begin = 0;
  uint32_t end = 0;
  SourceRange comment = {};  // invalid for an annotation of tflint
};

// Reports invalid `pravoc:` comments. Those of tflint are left for tflint to validate.
std::vector<IgnoredRange> read_ignore_comments(const SourceManager& sources, FileId file, Diagnostics& diags);

}  // namespace pravo::driver
