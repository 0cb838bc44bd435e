// The version of a write-only argument. A provider writes the argument only when its version changes, so the version is
// a digest of what the argument reads, except secrets that the state does not hold: their digest could be guessed.
#pragma once

#include <set>
#include <string>

#include "tools/driver/migration/draft.h"
#include "tools/driver/migration/flow.h"

namespace pravo::driver {

struct VersionRequest {
  ModuleId module;
  const tfindex::Item* argument = nullptr;
  std::string name;           // of the argument, for obstacles
  std::string counter = "1";  // what a person increases
  bool is_generated = false;  // its value differs in every run, so only a person may decide to write it
  bool is_shared = false;     // other arguments or instances get the secret too, and must be written with this one
  bool is_map = false;        // none of its elements may be null
};

// The blocks that a migration knows as the sources of its secrets.
struct SecretBlocks {
  std::set<const tfindex::Item*> variables;
  std::set<const tfindex::Item*> ephemeral;  // those that it makes ephemeral, with variables and outputs on the way
};

struct VersionPlan {
  std::string expression;
  bool has_digest = false;
};

// The result is of use only if no obstacle was added.
VersionPlan plan_version(ProgramSyntax& modules, const SecretBlocks& blocks, const VersionRequest& request,
                         MigrationDraft& draft);

}  // namespace pravo::driver
