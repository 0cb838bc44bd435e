// The fix of `secret-in-state`: the source of a secret becomes ephemeral, and each argument that stores it write-only.
// It does all of that or nothing, and changes a live value only on request (docs/decisions/fixes.md).
#pragma once

#include <string>
#include <vector>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "frontend/terraform/edit/parsed_files.h"
#include "ir/diagnostics/diagnostics.h"
#include "tools/driver/migration/options.h"

namespace pravo::driver {

struct Compilation;

// Its findings are migrated together or not at all.
struct SecretMigration {
  std::vector<SourceRange> findings;
  std::vector<FixEdit> edits;
  std::string obstacle;  // why there are no edits, and what to do instead
};

// `is_reported` is false for a finding that is suppressed.
std::vector<SecretMigration> plan_secret_migrations(const Compilation& compilation, edit::ParsedFiles& files,
                                                    const MigrationOptions& options,
                                                    llvm::function_ref<bool(SourceRange)> is_reported);

}  // namespace pravo::driver
