// Finds the `backend` or `cloud` block of a directory without loading the module.
#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <string>

#include "frontend/terraform/load/config.h"

namespace pravo::driver {

struct ScannedBackend {
  SourceManager sources;
  Names names;
  std::deque<hcl::SyntaxTree> trees;
  std::optional<load::Backend> block;  // refers to the members above
};

// It parses only the files that may have the block, and reports no error.
std::unique_ptr<ScannedBackend> scan_backend(const std::string& directory);

// The workspace of a run that selects none: the one that a `cloud` block names, or else `default`.
std::string initial_workspace(const std::string& directory);

}  // namespace pravo::driver
