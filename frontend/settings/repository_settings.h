// The parts of `pravoc.hcl` that describe the directories below it, such as `roots` and `exclude`.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "frontend/terraform/load/body.h"

namespace pravo::settings {

// Its arguments are evaluated for each root and environment.
struct RootsBlock {
  std::string pattern;
  SourceRange header;
  load::Content arguments;
};

struct RepositorySettings {
  std::unique_ptr<hcl::SyntaxTree> tree;  // of the arguments
  std::vector<RootsBlock> roots;
  std::vector<std::string> exclude;
  std::vector<std::string> external_states;
  std::vector<std::string> secret_names;
  std::vector<std::string> public_names;
};

// Empty after an error.
RepositorySettings read_repository_settings(const SourceManager& sources, FileId file, Names& names,
                                            Diagnostics& diags);

// Why a text is no pattern of the paths below a settings file; empty if it is one.
std::string_view pattern_problem(const std::string& written);
// Whether a pattern matches the path, or a directory above it.
bool is_below_any(const std::vector<std::string>& patterns, std::string_view path);

}  // namespace pravo::settings
