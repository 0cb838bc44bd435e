// The part of `init` that chooses the backend, moves the states there if asked to, and records it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/driver/state/migrate_states.h"

namespace pravo::driver {

struct BackendInitOptions : MigrateOptions {
  bool migrate = false;
};

struct InitializedBackend {
  std::optional<runtime::State> state;  // of the current workspace; nothing after an error
  std::vector<std::string> copied;      // the names of the sources
  size_t retired = 0;                   // local states that became backups
  bool valid_arguments = true;
  bool was_recorded = false;  // the directory had a backend already
  bool was_hosted = false;
  std::string configured;  // the type of the backend, if its record is new or has changed
};

// Reports to the compilation's diagnostics.
InitializedBackend initialize_backend(Compilation& compilation, BackendInitOptions options);

}  // namespace pravo::driver
