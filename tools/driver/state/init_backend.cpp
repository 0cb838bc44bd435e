#include "tools/driver/state/init_backend.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include <fmt/format.h>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/install.h"
#include "ir/diagnostics/remote.h"
#include "runtime/support/file_io.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/settings_backend.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/repository/environment_guard.h"
#include "tools/driver/state/backend_record.h"
#include "tools/driver/state/environment_backend.h"
#include "tools/driver/state/hosted_workspaces.h"
#include "tools/driver/state/missing_workspace.h"
#include "tools/driver/state/record_directory.h"
#include "tools/driver/state/remote_backend.h"
#include "tools/driver/state/shared_state.h"

namespace pravo::driver {

namespace {

// Besides the secret ones: settings that say who asks, and not where the state is.
constexpr std::string_view kIdentitySettings[] = {"access_key",
                                                  "assume_role",
                                                  "assume_role_with_web_identity",
                                                  "cert_file",
                                                  "client_certificate_path",
                                                  "client_certificate_pem",
                                                  "client_id",
                                                  "impersonate_service_account",
                                                  "key_file",
                                                  "profile",
                                                  "role_arn",
                                                  "shared_credentials_file",
                                                  "shared_credentials_files",
                                                  "username"};

// Every backend that has one of these needs it, and no environment variable can set it.
constexpr std::string_view kRequiredSettings[] = {"bucket", "container_name", "key", "path", "storage_account_name"};

// Nothing if the state cannot be read.
std::optional<std::string> lineage_at(const StatePlace& place, const std::string& workspace) {
  Diagnostics ignored;
  std::optional<runtime::StateBackend> backend = open_state(place, workspace, {}, StateAccess::Read, ignored);
  const auto state = backend ? runtime::StateManager(std::move(*backend)).read(ignored) : std::nullopt;
  return state ? std::optional(state->lineage) : std::nullopt;
}

// False after an error.
bool read_local_arguments(Compilation& c, const BackendInitOptions& options) {
  if (options.arguments.empty()) return true;
  if (c.traits().backend_in_settings) {
    c.diags.emit({}, diag::NotForSpecification, "`-backend-config`", "add a `backend` block to `pravoc.hcl` first");
    return false;
  }
  c.backend_arguments = load::read_backend_arguments(options.arguments, c.terraform(), c.sources, c.names, c.diags);
  if (!c.terraform().root().backend) {
    Diagnostics unused;
    unused.emit({}, diag::BackendArgumentsUnused);
    // A root with a local state creates nothing again, and the option may be meant for other roots.
    if (!lineage_at(default_place(c), likely_workspace(c)).value_or("").empty()) unused.set_severity(Severity::Warning);
    c.diags.append(std::move(unused));
  }
  return !c.diags.has_errors();
}

void ask_for_required_settings(const remote::BackendKind& kind, load::BackendBlock& block,
                               const frontend::InputAsker& ask) {
  const Value given = block.object();
  for (const std::string_view name : kRequiredSettings) {
    const Value* value = given.find(name);
    if (std::ranges::count(kind.settings, name, &remote::Setting::name) == 0 || (value != nullptr && !value->is_null()))
      continue;
    const std::optional<std::string> answer =
        ask({std::string(name), fmt::format("The `{}` backend requires this argument.", kind.name)});
    if (!answer) return;
    block.arguments.push_back({std::string(name), Value::string(*answer), {}});
  }
}

// The backend that the configuration asks for now.
struct BackendTarget {
  StatePlace place;
  std::optional<RemoteRecord> record;  // to be written; nothing if it is local, or the record is valid as it is
  std::vector<std::string> changed;    // the settings that differ from those of a record of the same type
  bool is_recorded_place = false;      // nothing but credentials has changed
};

void compare_with_record(const Compilation& c, const remote::BackendKind& kind, const Value& settings,
                         const RemoteRecord& record, BackendTarget& target) {
  const std::expected<Value, remote::Failure> before = remote::conform_settings(kind.settings, record.config);
  if (record.type != kind.name || !before) return;
  bool only_credentials = true;
  for (const remote::Setting& setting : kind.settings) {
    if (before->find(setting.name)->equals_raw(*settings.find(setting.name))) continue;
    target.changed.push_back(fmt::format("`{}`", setting.name));
    only_credentials &= setting.secret || std::ranges::count(kIdentitySettings, setting.name) > 0;
  }
  // A secret setting, such as a connection string, may also say where the state is.
  Diagnostics ignored;
  const std::optional<StatePlace> old = remote_place(c, record.type, record.config, {}, ignored);
  target.is_recorded_place = only_credentials && old && place_name(*old) == place_name(target.place);
}

std::optional<BackendTarget> remote_target(Compilation& c, load::BackendBlock block,
                                           const std::optional<RemoteRecord>& record,
                                           const BackendInitOptions& options) {
  const remote::BackendKind* kind = find_kind(block.type, block.header, c.diags);
  const std::optional<Value> own = kind == nullptr ? std::nullopt : conform_block(*kind, block, c.diags);
  if (!own) return std::nullopt;
  add_backend_options(block, options.arguments, c, c.diags);
  if (c.diags.has_errors()) return std::nullopt;
  const bool valid = record && is_record_of(*record, *kind, *own);
  // What an earlier `init` was told beyond the block stays, unless this one is told something.
  if (valid && options.arguments.empty() && !options.reconfigure) {
    std::optional<StatePlace> place = remote_place(c, block.type, record->config, block, c.diags);
    return place ? std::optional(BackendTarget{std::move(*place), std::nullopt, {}, true}) : std::nullopt;
  }
  if (options.ask) ask_for_required_settings(*kind, block, options.ask);
  const std::optional<Value> settings = conform_block(*kind, block, c.diags);
  std::optional<StatePlace> place = settings ? remote_place(c, block.type, *settings, block, c.diags) : std::nullopt;
  if (!settings || !place) return std::nullopt;
  BackendTarget target{std::move(*place), make_remote_record(*kind, *settings, *own), {}};
  if (record) compare_with_record(c, *kind, *settings, *record, target);
  if (valid && target.is_recorded_place && target.changed.empty()) target.record.reset();
  return target;
}

std::optional<BackendTarget> local_target(Compilation& c, const BackendInitOptions& options) {
  BackendTarget target{default_place(c), std::nullopt, {}};
  if (c.traits().backend_in_settings) return target;
  target.place.local = configured_backend(c, c.diags);
  if (c.diags.has_errors()) return std::nullopt;
  const std::optional<load::LocalBackend> recorded = recorded_backend(c);
  if (recorded && !options.reconfigure && is_record_current(c)) target.place.local = *recorded;
  target.is_recorded_place = recorded == target.place.local;
  return target;
}

// A server may keep a state of one name for each user. The old credentials tell, if they still work.
bool credentials_select_other_state(Compilation& c, const RemoteRecord& record, const StatePlace& now) {
  Diagnostics ignored;
  std::optional<StatePlace> before = remote_place(c, record.type, record.config, {}, ignored);
  if (!before) return false;
  before->cipher = now.cipher;
  const std::string workspace = likely_workspace(c);
  const std::string lineage = lineage_at(*before, workspace).value_or("");
  return !lineage.empty() && lineage_at(now, workspace).value_or(lineage) != lineage;
}

// The step from the backend that the directory has used so far to the configured one.
class BackendChange {
 public:
  BackendChange(Compilation& c, const std::optional<RemoteRecord>& record, const BackendTarget& target,
                SourceRange range, const BackendInitOptions& options)
      : c_(c), record_(record), local_record_(recorded_backend(c)), target_(target), range_(range), options_(options) {}

  // Migrates, or makes sure that no state is left behind unnoticed. False after an error.
  bool run() {
    if (options_.reconfigure) return reset_workspace() && leave_default_place();
    if (target_.is_recorded_place) {
      if (wants_migration()) warn_of_local_states("the backend is unchanged, so nothing was migrated");
      return true;
    }
    if (record_ || local_record_) return leave_recorded_place();
    return check_record_readable(c_, c_.diags, options_.advice()) && leave_default_place();
  }

  std::optional<StateMigration>& migration() { return migration_; }

 private:
  bool wants_migration() const { return !options_.reconfigure && (options_.migrate || options_.force_copy); }

  bool migrate(const StatePlace& from, bool is_implicit) {
    return migration_.emplace(from, target_.place, is_implicit, options_, c_.diags).run();
  }

  bool reset_workspace() {
    Diagnostics ignored;
    const auto from = record_ && is_hosted_backend(record_)
                          ? remote_place(c_, record_->type, record_->config, {}, ignored)
                          : std::nullopt;
    return !from || leave_hosted_workspace(*from, target_.place, c_.diags);
  }

  bool leave_recorded_place() {
    Diagnostics ignored;
    std::optional<StatePlace> from =
        record_ ? remote_place(c_, record_->type, record_->config, {}, wants_migration() ? c_.diags : ignored)
                : default_place(c_);
    if (from && local_record_) from->local = *local_record_;
    if (from) from->cipher = target_.place.cipher;
    if (wants_migration()) return from && migrate(*from, /*is_implicit=*/false);
    if (from) return refuse(*from, "default");
    return refuse("backend " + printable(record_ ? record_->type : ""), place_name(target_.place));
  }

  // Without a record, which `-reconfigure` disregards, the states are where they would be without a block.
  bool leave_default_place() {
    StatePlace from = default_place(c_);
    from.cipher = target_.place.cipher;
    if (wants_migration()) return migrate(from, /*is_implicit=*/true);
    const std::vector<std::string> abandoned = abandoned_workspaces(from, target_.place);
    if (abandoned.empty()) return true;
    // A script that switches between environments must not carry a stray local state into one of them.
    const bool is_first = !record_ && !local_record_;
    if (options_.force_copy ? is_first : options_.ask != nullptr) return migrate(from, /*is_implicit=*/true);
    if (!options_.reconfigure) return refuse(from, abandoned.front());
    warn_of_local_states("`-reconfigure` does not migrate a local state");
    return true;
  }

  void warn_of_local_states(std::string_view reason) {
    StatePlace from = default_place(c_);
    from.cipher = target_.place.cipher;
    for (const std::string& name : abandoned_workspaces(from, target_.place))
      c_.diags.emit({}, diag::StateLeftBehind, place_name(from, name), reason);
  }

  bool refuse(const StatePlace& from, const std::string& workspace) {
    const StatePlace& to = target_.place;
    if (!from.remote && !to.remote && from.local.path == to.local.path)
      return refuse(printable(from.local.workspace_dir), printable(to.local.workspace_dir));
    return refuse(place_name(from, workspace), place_name(to));
  }

  bool refuse(const std::string& before, const std::string& now) {
    auto report = c_.diags.emit(range_, diag::BackendChanged, before, now);
    report.help(options_.advice().help("run {} to switch to another environment, or {} to move this one's state",
                                       "-reconfigure", "-migrate-state"));
    advise_on_backend_change(c_, report, range_.valid() && options_.arguments.empty(), options_.advice());
    if (!target_.changed.empty()) report.note({}, fmt::format("changed: {}", fmt::join(target_.changed, ", ")));
    return false;
  }

  Compilation& c_;
  const std::optional<RemoteRecord>& record_;
  const std::optional<load::LocalBackend> local_record_;
  const BackendTarget& target_;
  const SourceRange range_;
  const BackendInitOptions& options_;
  std::optional<StateMigration> migration_;
};

// Nothing after an error.
std::optional<runtime::State> read_selected_state(Compilation& c, const StatePlace& place,
                                                  const frontend::InputAsker& ask) {
  const auto read = [&](const std::string& workspace) {
    std::optional<runtime::StateBackend> backend = open_state(place, workspace, {}, StateAccess::Read, c.diags);
    return backend ? runtime::StateManager(std::move(*backend)).read(c.diags) : std::nullopt;
  };
  if (!select_hosted_workspace(place, c.diags))
    return c.diags.has_errors() ? std::nullopt : std::optional(runtime::State());
  // A workspace that the backend cannot have can only be left once the backend is recorded.
  if (place.remote && !place.remote->has_workspaces()) return read(place.remote->only_workspace());
  const std::string workspace = likely_workspace(c);
  std::optional<runtime::State> state = read(workspace);
  if (Diagnostics ignored; !state || !state->lineage.empty() || !workspace_tag(c, ignored).empty()) return state;
  if (check_workspace_exists(place, workspace, c.diags, ask)) return read(likely_workspace(c));
  if (c.diags.has_errors()) return std::nullopt;
  return state;
}

void record_target(Compilation& c, const BackendTarget& target, bool reconfigure) {
  if (target.record) write_remote_record(c, *target.record, c.diags);
  if (target.place.remote) return;
  if (!c.traits().backend_in_settings && c.terraform().root().backend)
    return record_backend(c, reconfigure || !target.is_recorded_place, c.diags);
  std::error_code failure;
  if (std::filesystem::exists(backend_record_path(c), failure))
    std::filesystem::remove(backend_record_path(c), failure);
  if (failure) c.diags.emit({}, diag::BackendNotRecorded, failure.message());
}

bool reads_workspace(const Compilation& c) {
  for (uint32_t file = 0; file < c.sources.size(); ++file)
    for (const std::string_view reference : {"terraform.workspace", "tofu.workspace"})
      if (c.sources.text(FileId(file)).find(reference) != std::string_view::npos) return true;
  return false;
}

SourceRange local_block_header(const Compilation& c) {
  if (c.traits().backend_in_settings) return {};
  const std::optional<load::Backend>& backend = c.terraform().root().backend;
  return backend ? backend->header : SourceRange();
}

InitializedBackend settle_backend(Compilation& c, const BackendInitOptions& options) {
  InitializedBackend out;
  const std::optional<load::BackendBlock> block = find_remote_block(c, c.diags);
  if (c.diags.has_errors()) return out;
  const std::optional<RemoteRecord> record = read_remote_record(c);
  if (!block && !record && options.migrate && c.traits().backend_in_settings)
    c.diags.emit({}, diag::NotForSpecification, "`-migrate-state`", "add a `backend` block to `pravoc.hcl` first");
  out.valid_arguments = !c.diags.has_errors() && (block || read_local_arguments(c, options));
  if (!out.valid_arguments) return out;
  // Missing files are no change of the backend, unless an option says to leave a remote one.
  const bool leaves_remote = record && (options.reconfigure || options.migrate || options.force_copy);
  if (!c.traits().backend_in_settings && c.terraform().root().files.empty() && !leaves_remote) {
    out.state = read_current_state(c, {}, c.diags);
    return out;
  }
  std::optional<BackendTarget> target = block ? remote_target(c, *block, record, options) : local_target(c, options);
  if (!target || !add_cipher(target->place, c, c.diags)) return out;
  out.valid_arguments = has_state_of_its_own(target->place, likely_workspace(c), c.diags);
  if (!out.valid_arguments) return out;
  if (record && !options.reconfigure && target->is_recorded_place && !target->changed.empty())
    target->is_recorded_place = !credentials_select_other_state(c, *record, target->place);
  const SourceRange header = block ? block->header : local_block_header(c);
  BackendChange change(c, record, *target, header, options);
  // As in Terraform, only a directory with a `backend` block is asked for its workspace.
  const bool may_ask = header.valid() && !selected_environment(c.environment);
  const std::string selected = current_workspace(c.environment);
  if (change.run()) out.state = read_selected_state(c, target->place, may_ask ? options.ask : nullptr);
  // A migration warns for each of its workspaces.
  if (is_hosted_backend(record) && options.reads_workspace && !change.migration() && out.state &&
      out.state->has_resources() && selected != current_workspace(c.environment))
    warn_of_workspace_name(selected, current_workspace(c.environment), c.diags);
  if (out.state) record_target(c, *target, options.reconfigure);
  if (std::optional<StateMigration>& migration = change.migration()) {
    if (out.state && !c.diags.has_errors()) migration->retire_sources();
    out.was_hosted = is_hosted_backend(record);
    out.copied = migration->copied();
    out.retired = migration->retired();
  }
  return out;
}

}  // namespace

InitializedBackend initialize_backend(Compilation& c, BackendInitOptions options) {
  options.repeated.has_backend_config = !options.arguments.empty();
  if (check_environment(c, c.variable_arguments, c.diags, /*needs_state=*/false))
    options.arguments = backend_arguments_of_init(c, options.arguments);
  if (!c.diags.has_errors()) prepare_records(c, options.reconfigure);
  if (c.diags.has_errors()) return {.state = {}, .copied = {}, .valid_arguments = false, .configured = {}};
  if (std::error_code ignored; has_copied_record(c.environment))
    std::filesystem::remove(backend_record_path(c), ignored);
  options.repeated.environment = environment_to_initialize(c.environment);
  options.reads_workspace = reads_workspace(c);
  const auto recorded = [&] {
    // settle_backend() reports a failure.
    return runtime::read_file(backend_record_path(c)).value_or("");
  };
  const std::string before = recorded();
  InitializedBackend out = settle_backend(c, options);
  // The root may have been renamed since the record was written.
  if (out.state && !before.empty()) make_record_directory(c.environment);
  out.was_recorded = !before.empty();
  if (const std::string after = recorded(); out.state && !after.empty() && (after != before || options.reconfigure)) {
    const std::optional<RemoteRecord> record = read_remote_record(c);
    out.configured = record ? record->type : "local";
  }
  return out;
}

}  // namespace pravo::driver
