// Turns one stored argument into its write-only form, for the migration of `secret-in-state`.
#pragma once

#include <string>

#include "passes/lint/stored_secrets.h"
#include "tools/driver/migration/version.h"

namespace pravo::driver {

// "`aws_db_instance.main.password`"
std::string stored_argument_name(const Program& program, const passes::ReplaceableArgument& argument);

// Of `version`, only `counter`, `is_generated` and `is_shared` are read.
void migrate_argument(ProgramSyntax& modules, const SecretBlocks& blocks, const passes::ReplaceableArgument& argument,
                      VersionRequest version, MigrationDraft& draft);

}  // namespace pravo::driver
