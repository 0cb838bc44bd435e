#include "tools/driver/state/migrate_states.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/backend/remote/client.h"
#include "runtime/support/file_io.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/workspaces.h"

namespace pravo::driver {

namespace {

class WorkspaceMigration {
 public:
  WorkspaceMigration(const MigrateOptions& options, Diagnostics& diags) : options_(options), diags_(diags) {}

  // False after a diagnostic.
  bool run(const StatePlace& from, const StatePlace& to, const std::string& workspace, size_t& copied) {
    // Reading allows a plain `pravo.state` as the source of an encrypted state.
    std::optional<runtime::StateBackend> old_backend = open_state(from, workspace, {}, StateAccess::Read, diags_);
    std::optional<runtime::StateBackend> new_backend = open_state(to, workspace, {}, StateAccess::Edit, diags_);
    if (!old_backend || !new_backend) return false;
    runtime::StateManager source(std::move(*old_backend));
    runtime::StateManager target(std::move(*new_backend));
    bool good = false;
    if (std::optional<runtime::State> state = lock_and_read(source)) {
      if (!source.found() && state->empty())
        good = (workspace == "default" || create_workspace(to, workspace, options_.state, options_.stop, diags_)) &&
               copy_unconfirmed(source, target);
      else
        good = copy(source, *state, target, copied);
    }
    good &= target.unlock(diags_);
    return source.unlock(diags_) && good;
  }

 private:
  std::optional<runtime::State> lock_and_read(runtime::StateManager& manager) {
    const bool lock = options_.state.lock;
    manager.set_operation("migration");
    if (lock && !manager.lock("migration", options_.state.lock_timeout, diags_, options_.stop)) return std::nullopt;
    // Without the lock, the run of a journal may be alive.
    std::optional<runtime::State> state =
        manager.read(diags_, lock ? runtime::Recovery::Written : runtime::Recovery::None);
    if (const std::string pending = state && !lock ? manager.pending_journal() : ""; !pending.empty()) {
      diags_.emit({}, diag::JournalPending, pending);
      return std::nullopt;
    }
    return state;
  }

  bool copy_unconfirmed(runtime::StateManager& source, runtime::StateManager& target) {
    return target.read(diags_, runtime::Recovery::Needless) && source.copy_unconfirmed_to(target, diags_);
  }

  // Nothing, after a diagnostic, if it cannot be read.
  std::optional<bool> holds(runtime::StateManager& target, const runtime::State& state) {
    const std::optional<runtime::State> there = target.read(diags_, runtime::Recovery::Needless);
    if (!there) return std::nullopt;
    return there->lineage == state.lineage && target.same_contents(state, no_schemas());
  }

  bool copy(runtime::StateManager& source, runtime::State& state, runtime::StateManager& target, size_t& copied) {
    // Before its lock is taken: both configurations may name one state, whose lock this run holds already.
    const std::optional<bool> is_there = holds(target, state);
    if (!is_there) return false;
    if (*is_there) return source.copy_unconfirmed_to(target, diags_);
    std::error_code ignored;  // the lock reports a missing directory
    if (!target.is_remote()) std::filesystem::create_directories(runtime::directory_of(target.write_path()), ignored);
    const std::optional<runtime::State> there = lock_and_read(target);
    if (!there) return false;
    // A state without objects is not worth one that has some, whatever the options say.
    if (state.empty() && !there->empty() && there->lineage != state.lineage) return true;
    // An empty successor records that the source's objects were destroyed.
    const bool is_newer = there->lineage == state.lineage && there->serial > state.serial;
    if ((!there->empty() || is_newer) && !options_.force_copy) {
      diags_.emit({}, diag::StateInTheWay, printable(target.write_path()), printable(source.read_path()));
      return false;
    }
    // Terraform takes a lower serial of the same lineage for an older state.
    if (there->lineage == state.lineage) state.serial = std::max(state.serial, there->serial);
    if (!source.copy_unconfirmed_to(target, diags_) || !target.replace(state, no_schemas(), diags_)) return false;
    const std::optional<bool> arrived = holds(target, state);
    if (arrived == false)
      diags_.emit({}, diag::StateWriteFailed,
                  fmt::format("`{}` does not hold the copy that was written", printable(target.write_path())));
    if (arrived == true) ++copied;
    return arrived == true;
  }

  const MigrateOptions& options_;
  Diagnostics& diags_;
};

}  // namespace

bool migrate_states(const StatePlace& from, const StatePlace& to, const MigrateOptions& options, size_t& copied,
                    Diagnostics& diags) {
  const std::optional<std::vector<std::string>> names = list_workspaces(from, diags);
  if (!names) return false;
  if (names->size() > 1 && to.remote && !to.remote->has_workspaces()) {
    diags.emit({}, diag::WorkspacesNotSupported, to.type, printable(names->back()))
        .help("nothing was copied; give each workspace a configuration of its own, or delete it first");
    return false;
  }
  for (const std::string& name : *names) {
    if (options.stop != nullptr && *options.stop > 0) {
      diags.emit({}, diag::Interrupted).help("the backend was not changed; run the command again to finish");
      return false;
    }
    if (!WorkspaceMigration(options, diags).run(from, to, name, copied)) return false;
  }
  return true;
}

}  // namespace pravo::driver
