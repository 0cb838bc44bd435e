// `DIR` and `DIR/...` (docs/reference/commands.md#directories).
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

// `noun` is what a pattern selects, such as "root".
void add_directory_arguments(CLI::App& command, std::vector<std::string>& arguments, std::string_view noun);

// If `arguments` is one directory and no pattern, changes to it as `cd` would and clears them. `paths` keep naming the
// same files. Call it before any thread starts.
void enter_only_directory(std::vector<std::string>& arguments, const std::vector<std::string*>& paths,
                          Session& session);

// After a failure: suggests -chdir if the last argument is a configuration's directory, and the command takes none.
void suggest_chdir(const CLI::App& app, const std::vector<std::string>& arguments);

}  // namespace pravo::cli
