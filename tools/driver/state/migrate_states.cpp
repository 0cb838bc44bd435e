#include "tools/driver/state/migrate_states.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/remote.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/backend/remote/client.h"
#include "runtime/support/file_io.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/state/hosted_workspaces.h"
#include "tools/driver/state/remote_backend.h"

namespace pravo::driver {

namespace {

using runtime::State;
using runtime::StateManager;

std::string local_path(const StatePlace& place, const std::string& workspace) {
  return place.environment.resolve(workspace_state_path(place.local, workspace));
}

bool is_same_file(const StatePlace& from, const std::string& source, const StatePlace& to,
                  const std::string& destination) {
  if (from.remote || to.remote) return false;
  std::error_code ignored;
  return local_path(from, source) == local_path(to, destination) ||
         std::filesystem::equivalent(local_path(from, source), local_path(to, destination), ignored);
}

bool has_one_workspace(const StatePlace& place) { return place.remote && !place.remote->has_workspaces(); }

bool is_successor(const State& later, const State& earlier) {
  return later.lineage == earlier.lineage && later.serial > earlier.serial;
}

// Nothing, after a diagnostic, if it cannot be read.
std::optional<bool> holds(StateManager& target, const State& state, Diagnostics& diags) {
  const std::optional<State> there = target.read(diags, runtime::Recovery::Needless);
  if (!there) return std::nullopt;
  return there->lineage == state.lineage && target.same_contents(state, no_schemas());
}

enum class CopyEffect : uint8_t { None, Fills, Replaces, RollsBack };

CopyEffect copy_effect(const State& state, bool is_empty, const State& there, bool is_specification) {
  // An empty successor counts too: it records that the objects were destroyed.
  if (is_successor(there, state)) return is_empty ? CopyEffect::None : CopyEffect::RollsBack;
  if (there.empty()) return CopyEffect::Fills;
  // The directory of a specification is never retired, so a migration back must be able to update it.
  return !is_empty || (is_specification && is_successor(state, there)) ? CopyEffect::Replaces : CopyEffect::None;
}

std::string summary_of(const State& state) {
  return fmt::format("{} resource{}, serial {}", state.resource_count(), state.resource_count() == 1 ? "" : "s",
                     state.serial);
}

// Which of the two options in the error's advice would lose objects.
std::string relation_of(const State& state, const State& there) {
  const std::string_view relation =
      is_successor(there, state) ? "the destination is a newer version, which `-force-copy` would roll back"
      : is_successor(state, there)
          ? "the destination is an older version, so `-reconfigure` would lose the changes since"
          : "neither is a later version of the other";
  return fmt::format("{} (source: {}; destination: {})", relation, summary_of(state), summary_of(there));
}

// The option that loses nothing comes first.
std::string advice_on_conflict(const State& state, const State& there, InitAdvice advice) {
  if (is_successor(state, there))
    return advice.help("run {} to update the destination, or {} to go back to its older version", "-force-copy",
                       "-reconfigure");
  return advice.help("run {} to use the state at the destination, or {} to overwrite it", "-reconfigure",
                     "-force-copy");
}

// A group that shares the state keeps its access.
void copy_permissions(const std::string& from, const std::string& to) {
  std::error_code error;
  const std::filesystem::file_status status = std::filesystem::status(from, error);
  if (!error) std::filesystem::permissions(to, status.permissions(), error);
}

}  // namespace

StateMigration::StateMigration(StatePlace from, StatePlace to, bool is_implicit, const MigrateOptions& options,
                               Diagnostics& diags)
    : from_(std::move(from)), to_(std::move(to)), is_implicit_(is_implicit), options_(options), diags_(diags) {}

bool StateMigration::run() {
  const std::optional<std::vector<std::string>> names = list_workspaces(from_, diags_);
  if (!names || !choose_transfers(*names)) return false;
  for (const Transfer& transfer : transfers_)
    if (!ensure_hosted_workspace(to_, transfer.destination, diags_)) return false;
  if (options_.ask && !options_.force_copy && !confirm(names->size() > 1)) return false;
  for (Transfer& transfer : transfers_) {
    if (options_.stop != nullptr && *options_.stop > 0) {
      diags_.emit({}, diag::Interrupted).help("the backend was not changed; run the command again to finish");
      return false;
    }
    if (!move_state(transfer)) return false;
    if (transfer.is_copied) warn_of_hosted_variables(from_, transfer.source, diags_);
  }
  if (names->size() == 1 || !has_one_workspace(to_)) return select_destination();
  for (const std::string& name : *names)
    if (transfers_.empty() || name != transfers_.front().source)
      leave_behind(name, "the new backend has no workspaces");
  return select_destination();
}

bool StateMigration::select_destination() {
  for (const Transfer& transfer : transfers_) {
    const std::string name = printable(transfer.destination);
    if (transfer.source != transfer.destination && options_.reads_workspace && transfer.arrived_serial)
      warn_of_workspace_name(transfer.source, transfer.destination, diags_);
    if (has_one_workspace(from_) && !has_one_workspace(to_) && name != "default")
      diags_.emit({}, diag::HostedWorkspace, fmt::format("the state is in the workspace `{}` of the new backend", name))
          .help(fmt::format("a new checkout starts in `default`, which lacks it: set TF_WORKSPACE={} in pipelines, or "
                            "`workspace` in `pravoc.hcl`",
                            name));
    if (transfer.source != transfer.destination && transfer.source == current_workspace(from_.environment))
      return choose_workspace(transfer.destination, from_.environment, diags_);
  }
  return true;
}

// Empty if there is nothing to copy. Nothing after an error.
std::optional<std::string> StateMigration::destination_of(const std::string& name,
                                                          const std::vector<std::string>& names) {
  if (has_one_workspace(to_)) return to_.remote->only_workspace();
  // A `cloud` block selects its one workspace in every checkout. Other backends do that only for `default`.
  if (!to_.remote || to_.remote->has_default())
    return has_one_workspace(from_) && !options_.reads_workspace && !workspace_is_overridden(from_.environment)
               ? "default"
               : name;
  // The same hosted workspaces may have other short names now, and copies of them would fork the states.
  const auto* before = hosted_organization(from_);
  if (before != nullptr && before->is_same_as(*hosted_organization(to_))) {
    diags_.emit({}, diag::StateUnsupported, "`-migrate-state`", "workspaces of the same organization")
        .help(options_.advice().help("tag or rename them on the server, and run {}; `terraform.workspace` may change",
                                     "-reconfigure"));
    return std::nullopt;
  }
  if (name != "default") return name;
  if (std::ranges::count(abandoned_workspaces(from_, to_), name) == 0) return "";
  if (std::string chosen = current_workspace(from_.environment); std::ranges::count(names, chosen) == 0) return chosen;
  diags_.emit({}, diag::WorkspaceMissing, name)
      .help("hosted workspaces have other names; repeat the command with a new name for this one in TF_WORKSPACE");
  return std::nullopt;
}

bool StateMigration::choose_transfers(const std::vector<std::string>& names) {
  if (names.size() <= 1 || !has_one_workspace(to_)) {
    for (const std::string& name : names) {
      const std::optional<std::string> destination = destination_of(name, names);
      if (!destination) return false;
      if (!destination->empty() && !is_same_file(from_, name, to_, *destination))
        transfers_.push_back({name, *destination, options_.force_copy && !options_.reconfigure});
    }
    return true;
  }
  // Only a user can tell which workspace is to become the only one.
  if (options_.ask && !options_.force_copy && !from_.specification && !workspace_is_overridden(from_.environment))
    transfers_.push_back({current_workspace(from_.environment), to_.remote->only_workspace()});
  if (!transfers_.empty() || options_.reconfigure) return true;
  diags_.emit({}, diag::WorkspacesNotSupported, to_.type, printable(names.back()))
      .help(hosted_organization(to_) == nullptr
                ? "nothing was copied; give each workspace a configuration of its own, or delete it first"
                : options_.advice().help("nothing was copied; use `tags` or `prefix` to copy all workspaces, or run {} "
                                         "if the named one has its state already",
                                         "-reconfigure"));
  return false;
}

// False after an error. No lock is held while the user thinks.
bool StateMigration::confirm(bool has_several) {
  std::string details;
  for (Transfer& transfer : transfers_) {
    const std::optional<std::string> lines = describe(transfer);
    if (!lines) return false;
    details += *lines;
  }
  const bool drops_others = has_several && has_one_workspace(to_) && !transfers_.empty();
  if (details.empty() && !drops_others) return true;
  std::string question =
      has_several ? "Copy all workspaces to the new backend?" : "Copy the existing state to the new backend?";
  if (drops_others)
    question = fmt::format("The new backend has no workspaces. Copy only the current workspace, `{}`, as `{}`?",
                           printable(transfers_.front().source), printable(transfers_.front().destination));
  details += has_several ? "Type `yes` to copy, or `no` to cancel."
                         : "Type `yes` to copy, or `no` to use the new backend as it is.";
  const std::optional<std::string> answer = options_.ask({question, details});
  if (answer == "yes") return true;
  if (answer != "no" || has_several) {
    diags_.emit({}, diag::MigrationCancelled)
        .help(options_.advice().help(
            "to copy, repeat the command and type `yes`; to use the new backend without copying, run {}",
            "-reconfigure -input=false"));
    return false;
  }
  if (is_implicit_) leave_behind("default", "the copy was declined");
  transfers_.clear();
  return true;
}

// What the user has to approve, which may be nothing. Only a state that this names may be replaced.
std::optional<std::string> StateMigration::describe(Transfer& transfer) {
  auto old_backend = open_state(from_, transfer.source, {}, StateAccess::Read, diags_);
  auto new_backend = open_state(to_, transfer.destination, {}, StateAccess::Read, diags_);
  if (!old_backend || !new_backend) return std::nullopt;
  StateManager source(std::move(*old_backend));
  StateManager target(std::move(*new_backend));
  Diagnostics problems;  // the copy repeats the warnings
  const std::optional<State> state = source.read(problems);
  const std::optional<State> there = target.read(problems, runtime::Recovery::Needless);
  if (!state || !there) {
    diags_.append(std::move(problems));
    return std::nullopt;
  }
  const bool has_journal = !source.pending_journal().empty();
  if (!has_journal && there->lineage == state->lineage && target.same_contents(*state, no_schemas())) return "";
  const bool is_empty = state->empty() && !has_journal;
  const CopyEffect effect = copy_effect(*state, is_empty, *there, from_.specification);
  if ((is_empty && effect != CopyEffect::Replaces) || (effect == CopyEffect::RollsBack && is_implicit_)) return "";
  transfer.may_replace = effect != CopyEffect::Fills;
  const std::string_view other = effect == CopyEffect::RollsBack ? "a newer version" : "a different state";
  return fmt::format("from {} ({})\n    to {} ({})\n  ", printable(source.read_path()), summary_of(*state),
                     printable(target.write_path()),
                     transfer.may_replace ? fmt::format("overwrites {}: {}", other, summary_of(*there)) : "empty");
}

bool StateMigration::move_state(Transfer& transfer) {
  // Reading allows a plain `pravo.state` as the source of an encrypted state.
  auto old_backend = open_state(from_, transfer.source, {}, StateAccess::Read, diags_);
  auto new_backend = open_state(to_, transfer.destination, {}, StateAccess::Edit, diags_);
  if (!old_backend || !new_backend) return false;
  StateManager source(std::move(*old_backend));
  StateManager target(std::move(*new_backend));
  bool good = false;
  if (std::optional<State> state = lock_and_read(source, diags_)) {
    if (!source.found() && state->empty())
      good = (transfer.destination == "default" ||
              create_workspace(to_, transfer.destination, options_.state, options_.stop, diags_)) &&
             target.read(diags_, runtime::Recovery::Needless) && source.copy_unconfirmed_to(target, diags_);
    else
      good = copy(transfer, source, *state, target);
  }
  good &= target.unlock(diags_);
  return source.unlock(diags_) && good;
}

std::optional<State> StateMigration::lock_and_read(StateManager& manager, Diagnostics& diags) const {
  const bool lock = options_.state.lock;
  manager.set_operation("migration");
  Diagnostics of_lock;
  const bool is_refused = lock && !manager.lock("migration", options_.state.lock_timeout, of_lock, options_.stop);
  // `force-unlock` would be refused, because the backend has changed.
  for (const Diagnostic& one : of_lock.all())
    if (auto added = diags.add(one); one.kind == diag::StateLocked.kind && manager.is_remote())
      added.help(fmt::format("wait for that run to finish, or pass `-lock-timeout`; if no run is alive, {}",
                             hosted_organization(to_) != nullptr ? "remove the lock on the server"
                                                                 : "repeat the command with `-lock=false`"));
  if (is_refused) return std::nullopt;
  // Without the lock, the run of a journal may be alive.
  std::optional<State> state = manager.read(diags, lock ? runtime::Recovery::Written : runtime::Recovery::None);
  if (const std::string pending = state && !lock ? manager.pending_journal() : ""; !pending.empty()) {
    // An apply would be refused, because the backend has changed.
    diags.emit({}, diag::JournalPending, pending)
        .help("repeat the command without `-lock=false` to recover the changes");
    return std::nullopt;
  }
  return state;
}

bool StateMigration::copy(Transfer& transfer, StateManager& source, State& state, StateManager& target) {
  const std::optional<uint64_t> serial = state.empty() ? std::nullopt : std::optional(state.serial);
  // Before its lock is taken: both configurations may name one state, whose lock this run holds already.
  const std::optional<bool> is_there = holds(target, state, diags_);
  if (!is_there) return false;
  if (*is_there) {
    transfer.arrived_serial = serial;
    return source.copy_unconfirmed_to(target, diags_);
  }
  std::error_code ignored;  // the lock reports a missing directory
  if (!target.is_remote()) std::filesystem::create_directories(runtime::directory_of(target.write_path()), ignored);
  const std::optional<State> there = lock_and_read(target, diags_);
  if (!there) return false;
  const CopyEffect effect = copy_effect(state, state.empty(), *there, from_.specification);
  if (effect == CopyEffect::None) {
    if (is_successor(state, *there))
      leave_behind(transfer.source, "it is empty, and the new backend has an older version with objects");
    return true;
  }
  if (effect == CopyEffect::RollsBack && is_implicit_ && (options_.force_copy || options_.ask)) {
    leave_behind(transfer.source, "the new backend has a newer version of it");
    return true;
  }
  if (effect != CopyEffect::Fills && !transfer.may_replace) {
    if (options_.reconfigure)
      leave_behind(transfer.source, "the new backend has a different state");
    else
      diags_.emit({}, diag::StateInTheWay, printable(target.write_path()), printable(source.read_path()))
          .note({}, relation_of(state, *there))
          .help(advice_on_conflict(state, *there, options_.advice()));
    return options_.reconfigure;
  }
  // Terraform takes a lower serial of the same lineage for an older state.
  if (there->lineage == state.lineage) state.serial = std::max(state.serial, there->serial);
  if (!source.copy_unconfirmed_to(target, diags_) || !target.replace(state, no_schemas(), diags_)) return false;
  if (!source.is_remote() && !target.is_remote() && !target.found())
    copy_permissions(source.read_path(), target.write_path());
  if (effect == CopyEffect::RollsBack) diags_.emit({}, diag::StateRolledBack, printable(target.write_path()));
  const std::optional<bool> arrived = holds(target, state, diags_);
  if (arrived == false)
    diags_.emit({}, diag::StateWriteFailed,
                fmt::format("`{}` does not hold the copy that was written", printable(target.write_path())));
  if (arrived != true) return false;
  transfer.arrived_serial = serial;
  transfer.is_copied = true;
  copied_.push_back(place_name(from_, transfer.source));
  return true;
}

void StateMigration::leave_behind(const std::string& workspace, std::string_view reason) {
  diags_.emit({}, diag::StateLeftBehind, place_name(from_, workspace), reason);
}

void StateMigration::retire_sources() {
  const bool retires = is_implicit_ && !from_.specification;
  for (const Transfer& transfer : transfers_) {
    if (!transfer.arrived_serial) continue;
    if (retires && retire(transfer))
      ++retired_;
    else if (retires || (transfer.is_copied && !options_.force_copy && !options_.ask))
      diags_.emit({}, diag::StateDuplicated, place_name(from_, transfer.source), place_name(to_, transfer.destination));
  }
}

// False if the file stays. An empty file takes its place, as with Terraform, since scripts delete it.
bool StateMigration::retire(const Transfer& transfer) const {
  const auto is_destination = [&](const Transfer& other) {
    return is_same_file(from_, transfer.source, to_, other.destination);
  };
  if (std::ranges::any_of(transfers_, is_destination)) return false;
  Diagnostics ignored;
  std::optional<runtime::StateBackend> backend = open_state(from_, transfer.source, {}, StateAccess::Read, ignored);
  if (!backend) return false;
  StateManager source(std::move(*backend));
  // Another run may have changed it since the copy.
  const std::optional<State> state = lock_and_read(source, ignored);
  if (!state || state->serial != transfer.arrived_serial) return false;
  std::error_code failure;
  std::filesystem::rename(source.read_path(), source.read_path() + ".backup", failure);
  if (!failure) std::ignore = runtime::write_file_atomic(source.read_path(), "");
  return !failure;
}

std::vector<std::string> abandoned_workspaces(const StatePlace& from, const StatePlace& to) {
  if (!from.remote && !to.remote && from.local == to.local) return {};
  Diagnostics ignored;
  std::vector<std::string> names = list_workspaces(from, ignored).value_or(std::vector<std::string>());
  std::erase_if(names, [&](const std::string& name) {
    std::optional<runtime::StateBackend> backend = open_state(from, name, {}, StateAccess::Read, ignored);
    if (!backend || is_same_file(from, name, to, name)) return true;
    StateManager manager(std::move(*backend));
    const std::optional<State> state = manager.read(ignored);
    return state && state->empty() && manager.pending_journal().empty();
  });
  return names;
}

}  // namespace pravo::driver
