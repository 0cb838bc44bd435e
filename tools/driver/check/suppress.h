// Applies ignore comments and the `check` blocks of `pravoc.hcl` to the diagnostics of one root.
#pragma once

#include <string>
#include <vector>

namespace pravo::driver {

struct Compilation;

// The last step of checking a root, for `check` and the editor alike. It changes severities, removes what is
// suppressed, and reports invalid comments and settings. Returns a key for each removed diagnostic, which is the same
// in every root that finds it.
std::vector<std::string> apply_suppressions(Compilation& compilation, const std::string& directory);

// Removes the directories or files that an `exclude` pattern matches, unless they are `named`. Invalid settings exclude
// nothing; apply_suppressions() reports them.
void drop_excluded(std::vector<std::string>& directories, const std::vector<std::string>& named);

}  // namespace pravo::driver
