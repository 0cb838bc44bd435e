// Identifies findings across edits. An identity consists of names only: a line number would move, and source text or a
// message, even hashed, could disclose a secret.
#pragma once

#include <string>
#include <vector>

#include "tools/driver/check/finding.h"

namespace pravo::driver {

struct Compilation;

// Sets the identity of each finding. findings[i] is made of `compilation.diags.all()[i]`.
void identify_findings(const Compilation& compilation, std::vector<Finding>& findings);

// One string for each identified finding, all different. They do not depend on where `base`, a real path, is.
std::vector<std::string> finding_fingerprints(const std::vector<Finding>& findings, const std::string& base);

// The absolute path without symbolic links. An empty `path` is the working directory; a missing one is only normalised.
std::string real_directory(const std::string& path);

}  // namespace pravo::driver
