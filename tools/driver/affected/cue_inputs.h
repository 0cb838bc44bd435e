// The files of CUE packages, under any choice of tags.
#pragma once

#include <set>
#include <string>

#include "tools/driver/affected/input.h"

namespace pravo::affected {

struct CueSources {
  std::set<Input> inputs;
  bool has_tags = false;  // `-t` may select other files and values
  bool reads_states = false;
  // The literals that start with `../`, as patterns. They cover the paths that only another tag would give.
  std::set<std::string> outer_paths;
};

// The packages in an absolute directory and all that they import. It parses only the headers of files, so it also
// follows the files that `@if` leaves out.
CueSources find_cue_sources(const std::string& directory);

}  // namespace pravo::affected
