// Finds the Terraform or OpenTofu that a root is compared with.
#pragma once

#include <optional>
#include <string>

#include "tools/driver/compare/planner.h"

namespace pravo::compare {

// Sets the name and the program of `peer`, and returns its version; otherwise it sets its failure. It is called for
// each root, because version managers choose the release by directory.
std::optional<std::string> find_peer(Planner& peer, const std::string& directory, const CompareRequest& request);

}  // namespace pravo::compare
