// -target-file and -exclude-file: one address per line, with blank lines and comments.
#pragma once

#include "tools/pravoc/run_options/run_options.h"

namespace pravo::cli {

// Adds the addresses in the files to `targets` and `excludes`. Throws CLI::ValidationError.
void read_target_files(RunOptions& options);

}  // namespace pravo::cli
