// States that follow their configuration to another backend. The source is always kept.
#pragma once

#include <atomic>
#include <optional>

#include "tools/driver/state/state_place.h"

namespace pravo::driver {

struct MigrateOptions {
  StateOptions state;
  bool force_copy = false;  // another state at the destination is overwritten, and kept as a dated backup
  const std::atomic<int>* stop = nullptr;
};

// Copies the state of each workspace under the locks of both sides, reads it back, and counts it in `copied`. False
// after a diagnostic; it can then be run again.
bool migrate_states(const StatePlace& from, const StatePlace& to, const MigrateOptions& options, size_t& copied,
                    Diagnostics& diags);

// Between two places of the local backend, from the recorded one to the configured one, the files are copied as they
// are. How many there were; nothing after a diagnostic.
std::optional<size_t> copy_local_states(const Compilation& compilation, const MigrateOptions& options,
                                        Diagnostics& diags);

}  // namespace pravo::driver
