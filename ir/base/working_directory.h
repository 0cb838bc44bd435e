// The working directory as a configuration sees it (docs/reference/paths.md).
#pragma once

#include <string>
#include <system_error>

#include "ir/base/environment.h"

namespace pravo {

// `$PWD` if it names the working directory, which keeps the symbolic links that the shell came through, and otherwise
// the real path. This is the rule of Go's `os.Getwd`.
std::string logical_directory(const Environment& environment);

// `path.cwd`: the logical directory before `-chdir`.
std::string original_directory(const Environment& environment);

// Like Environment::resolve(), for a path that starts at the directory before `-chdir`.
std::string resolve_before_chdir(const Environment& environment, const std::string& path);

// `-chdir`. Call it at most once, before any thread starts. As in Terraform, `$PWD` stays as it is.
std::error_code change_process_directory(const std::string& path);

}  // namespace pravo
