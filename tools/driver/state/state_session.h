// A state that a command reads, or changes under its lock, without anything being planned.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "runtime/run.h"
#include "tools/driver/compile/choose_dialect.h"
#include "tools/driver/compile/host.h"
#include "tools/driver/install/start_providers.h"
#include "tools/driver/state/encryption.h"
#include "tools/driver/state/state_place.h"

namespace pravo::driver {

struct StateHost : Host {
  std::vector<frontend::VarArgument> variables;                        // for module sources, the backend and encryption
  std::vector<std::string> tags;                                       // to select a workspace
  std::function<void(const SourceManager&, const Diagnostics&)> show;  // required

  // False if there is an error among them.
  bool report(const Diagnostics& diags) const {
    show(SourceManager(), diags);
    return !diags.has_errors();
  }
};

// Decides which faults of the configuration stop a command.
enum class PlaceUse : uint8_t {
  Read,    // none, unless they may hide a remote backend
  Manage,  // workspaces and locks: syntax errors, since a misread backend would send a change to another state
  List,    // the same, for a command that needs no environment of the root, only its backend
  Edit,    // also a `required_version` that excludes this program
};

// Where the states of the working directory are. With `state_path` (-state) its backend does not matter. `keys`: the
// cipher is needed too. Nothing after a fault was shown.
std::optional<StatePlace> find_place(const StateHost& host, const std::string& state_path, PlaceUse use,
                                     bool keys = true);
// The tag that selects the workspaces of the working directory; empty if there is none. Nothing after a fault was
// shown.
std::optional<std::string> find_workspace_tag(const StateHost& host);
// The workspace of a command, which does not matter with `state_path` (-state). Nothing after a fault was shown.
std::optional<std::string> find_workspace(const StateHost& host, const std::string& state_path = {});
// That workspace's state, for a command that does not change it. Nothing after a fault was shown.
std::optional<runtime::StateBackend> open_current_state(const StateHost& host, const StateOptions& options,
                                                        PlaceUse use, bool keys = true);
// The encryption of the working directory. Nothing after a fault was shown.
std::optional<Encryption> find_encryption(const StateHost& host);
// The plain text of a state or saved plan that a user names. Nothing after a fault was shown.
std::optional<std::string> plain_text(const StateHost& host, std::string text, std::string_view name);

// A state that was read for reading only. Nothing after a fault was shown.
struct ReadState {
  runtime::State state;
  bool found = false;  // there is a file with something in it
  std::string path;
  bool is_encrypted = false;
};
std::optional<ReadState> read_state(const StateHost& host, const std::string& state_path);
// The state in a file that a user names, of either language.
std::optional<runtime::State> parse_any_state(std::string_view text, std::string_view name, Diagnostics& diags);

// A state that is about to be changed. It stays locked until this goes.
class StateSession {
 public:
  // Null after a fault was shown. `operation` is what the lock says of its holder. `successor`: the state that is to
  // take its place, which may have what a dead run did and could not write.
  static std::unique_ptr<StateSession> open(const StateHost& host, const StateOptions& options,
                                            std::string_view operation, StateAccess access);
  static std::unique_ptr<StateSession> open(const StateHost& host, const StateOptions& options, const StatePlace& place,
                                            const std::string& workspace, std::string_view operation,
                                            StateAccess access, const runtime::State* successor = nullptr);
  // Shows a failure to release the lock.
  ~StateSession();

  runtime::State state;
  Diagnostics diags;

  // Whether there was a state. The first shows a fault when there was none.
  bool require_found();
  runtime::StateManager& file() { return file_; }
  runtime::StateSchemas& schemas() { return schemas_; }
  // Writes the state, shows what diags hold. True: it is on the disk.
  bool save(bool changed = true);
  // Puts the successor in the place of the state, and shows what diags hold. True: it is on the disk.
  bool replace(runtime::State& successor);
  // Shows what diags hold. True: there were errors.
  bool flush();

 private:
  StateSession(const StateHost& host, runtime::StateBackend backend) : host_(host), file_(std::move(backend)) {}
  const StateHost host_;
  std::shared_ptr<void> signal_watch_;  // a remote lock does not end with the process
  runtime::StateManager file_;
  std::unique_ptr<runtime::Journal> journal_;  // of a dead run, whose changes the successor has
  provider::Registry providers_ = start_providers(host_.environment, nullptr);
  runtime::RegistrySchemas schemas_{providers_};
};

}  // namespace pravo::driver
