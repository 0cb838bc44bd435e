// The fix of `secret-in-state`: the source of a secret becomes ephemeral, and each argument that stores it write-only.
#pragma once

#include <string>
#include <vector>

#include "frontend/terraform/edit/parsed_files.h"
#include "ir/diagnostics/diagnostics.h"

namespace pravo::driver {

struct Compilation;

// Findings that share a source are migrated together or not at all.
struct SecretMigration {
  std::vector<SourceRange> findings;
  std::vector<FixEdit> edits;  // empty if there is an obstacle
  std::string obstacle;
};

std::vector<SecretMigration> plan_secret_migrations(const Compilation& compilation, edit::ParsedFiles& files);

}  // namespace pravo::driver
