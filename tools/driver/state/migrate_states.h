// Copies states from one backend to another, local or remote.
#pragma once

#include <atomic>
#include <optional>
#include <string>
#include <vector>

#include "frontend/inputs.h"
#include "tools/driver/state/init_advice.h"
#include "tools/driver/state/state_place.h"

namespace pravo::driver {

struct MigrateOptions {
  StateOptions state;
  std::vector<std::string> arguments;  // of -backend-config
  bool force_copy = false;             // another state at the destination is overwritten, and kept as a dated backup
  bool reconfigure = false;            // `force_copy` then overwrites nothing
  frontend::InputAsker ask;            // empty without a terminal
  bool reads_workspace = false;        // the configuration uses `terraform.workspace`
  const std::atomic<int>* stop = nullptr;
  InitAdvice repeated;  // the options that a further `init` needs again

  const InitAdvice& advice() const { return repeated; }
};

class StateMigration {
 public:
  // `is_implicit`: no record names `from`, so its files may be left over from an earlier migration.
  StateMigration(StatePlace from, StatePlace to, bool is_implicit, const MigrateOptions& options, Diagnostics& diags);

  // Asks if it can. Then copies the state of each workspace under the locks of both sides, and reads it back. False
  // after an error; it can then be run again.
  bool run();
  // Once the destination is recorded: turns the files of an implicit source into backups.
  void retire_sources();

  const std::vector<std::string>& copied() const { return copied_; }  // the names of the sources
  size_t retired() const { return retired_; }

 private:
  struct Transfer {
    std::string source;  // workspace names
    std::string destination;
    bool may_replace = false;
    bool is_copied = false;
    std::optional<uint64_t> arrived_serial = std::nullopt;  // of a source with objects that the destination now holds
  };

  bool choose_transfers(const std::vector<std::string>& names);
  std::optional<std::string> destination_of(const std::string& name, const std::vector<std::string>& names);
  bool select_destination();
  bool confirm(bool has_several);
  std::optional<std::string> describe(Transfer& transfer);
  bool move_state(Transfer& transfer);
  bool copy(Transfer& transfer, runtime::StateManager& source, runtime::State& state, runtime::StateManager& target);
  std::optional<runtime::State> lock_and_read(runtime::StateManager& manager, Diagnostics& diags) const;
  bool retire(const Transfer& transfer) const;
  void leave_behind(const std::string& workspace, std::string_view reason);

  const StatePlace from_;
  const StatePlace to_;
  const bool is_implicit_;
  const MigrateOptions& options_;
  Diagnostics& diags_;
  std::vector<Transfer> transfers_;
  std::vector<std::string> copied_;
  size_t retired_ = 0;
};

// The workspaces of the local place `from` with objects, outputs, a journal or an unreadable state that `to` would not
// use.
std::vector<std::string> abandoned_workspaces(const StatePlace& from, const StatePlace& to);

}  // namespace pravo::driver
