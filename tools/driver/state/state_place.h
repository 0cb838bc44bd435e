// Where a command finds its state: the options for it, the backend of the configuration, the workspace.
#pragma once

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "frontend/terraform/load/backend.h"
#include "runtime/backend/local/local_backend.h"
#include "runtime/backend/state_manager.h"
#include "tools/driver/compile/compile.h"

namespace pravo::remote {
class Backend;
}  // namespace pravo::remote

namespace pravo::driver {

// Options of every command that opens a state.
struct StateOptions {
  std::string state_path;
  std::string state_out_path;
  std::string backup_path;
  std::chrono::milliseconds lock_timeout{0};
  bool lock = true;
};

// Where a directory keeps the states of all its workspaces.
struct StatePlace {
  std::string type = "local";
  std::shared_ptr<remote::Backend> remote;  // null: the states are in `local`
  Value settings;                           // of `remote`
  load::LocalBackend local;
  bool specification = false;
  bool is_complete = false;      // the block of a remote backend has all settings, so `init` added none
  bool is_unconfigured = false;  // only the record of `init` names it, so its states can only be read
  Environment environment;
  std::shared_ptr<const runtime::Cipher> cipher;  // null: they are not encrypted
  // As in remote::Outage.
  const std::atomic<int>* stop = nullptr;
  std::function<void(std::string_view)> notice;
};

enum class StateAccess : uint8_t {
  Read,
  Write,
  Edit,  // a change by hand: the previous state is kept as a dated backup, which `-backup=-` does not turn off
};

// Whether a path names the state directory of a specification.
bool is_state_directory(const std::string& path);

// As much of the working directory as tells where its state is and how it is encrypted. The sources of a specification
// say neither, so they are not read. Null, after an error, if the directory belongs to both languages.
std::unique_ptr<Compilation> load_for_state(const Environment& environment, Diagnostics& diags,
                                            const std::vector<frontend::VarArgument>& variables = {});

// The local backend at its default place.
StatePlace default_place(const Compilation& compilation);
// The backend of a configuration, without a cipher. It makes no request. Nothing, after a diagnostic, when it is
// invalid or not initialized, or the states have been somewhere else so far. A block that `is_complete` needs no
// `init`. `needs_state` is that of check_environment().
std::optional<StatePlace> find_backend(Compilation& compilation, Diagnostics& diags, bool is_complete = false,
                                       bool needs_state = true);
// Sets the cipher. False after a diagnostic.
bool add_cipher(StatePlace& place, Compilation& compilation, Diagnostics& diags);

// Whether a remote backend can have a workspace of this name. False after a diagnostic.
bool has_workspace_support(const StatePlace& place, const std::string& workspace, Diagnostics& diags);
// The state of a workspace, neither locked nor read. Nothing after a diagnostic.
std::optional<runtime::StateBackend> open_state(const StatePlace& place, const std::string& workspace,
                                                const StateOptions& options, StateAccess access, Diagnostics& diags);
// For a command that needs only some state, such as `init`: the workspace that its tags select, or else the current
// one.
std::string likely_workspace(Compilation& compilation);
// The state of that workspace, read without a lock. Nothing after a diagnostic.
std::optional<runtime::State> read_current_state(Compilation& compilation, const StateOptions& options,
                                                 Diagnostics& diags);

// The paths of a local backend, as this process finds them.
load::LocalBackend resolved_backend(const StatePlace& place);
// "default", then the others by name. Nothing after a diagnostic.
std::optional<std::vector<std::string>> list_workspaces(const StatePlace& place, Diagnostics& diags);
// Makes a workspace exist: as a directory, or remotely as an empty state. False after a diagnostic.
bool create_workspace(const StatePlace& place, const std::string& name, const StateOptions& options,
                      const std::atomic<int>* stop, Diagnostics& diags);

// For states whose objects are as they were read.
runtime::StateSchemas& no_schemas();
// A name beside `path` that no earlier backup has.
std::string dated_backup(const std::string& path);

}  // namespace pravo::driver
