// The fix of `secret-in-state`: the source of a secret becomes ephemeral, and each argument that stores it write-only.
// If the source has to stay as it is, each argument is migrated by itself.
#pragma once

#include <string>
#include <vector>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "frontend/terraform/edit/parsed_files.h"
#include "ir/diagnostics/diagnostics.h"

namespace pravo::driver {

struct Compilation;

// Its findings are migrated together or not at all.
struct SecretMigration {
  std::vector<SourceRange> findings;
  std::vector<FixEdit> edits;
  std::string obstacle;  // why there are no edits; with edits, what they leave undone and why
};

// `is_reported` is false for a finding that is suppressed.
std::vector<SecretMigration> plan_secret_migrations(const Compilation& compilation, edit::ParsedFiles& files,
                                                    llvm::function_ref<bool(SourceRange)> is_reported);

}  // namespace pravo::driver
