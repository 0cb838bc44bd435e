#include "tools/driver/state/init_backend.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/install.h"
#include "ir/diagnostics/runtime.h"
#include "ir/value/json_codec.h"
#include "runtime/support/file_io.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/state/backend_record.h"
#include "tools/driver/state/remote_backend.h"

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

bool wants_migration(const BackendInitOptions& options) {
  return !options.reconfigure && (options.migrate || options.force_copy);
}

// False after an error.
bool read_local_arguments(Compilation& c, const BackendInitOptions& options) {
  if (options.arguments.empty()) return true;
  if (c.is_specification()) {
    c.diags.emit({}, diag::NotForSpecification, "`-backend-config`", "add a `backend` block to `pravoc.hcl` first");
    return false;
  }
  c.backend_arguments = load::read_backend_arguments(options.arguments, c.terraform(), c.sources, c.names, c.diags);
  if (!c.terraform().root().backend) c.diags.emit({}, diag::BackendArgumentsUnused);
  return !c.diags.has_errors();
}

// No remote backend is involved.
void initialize_local(Compilation& c, const BackendInitOptions& options, InitializedBackend& out) {
  if (c.is_specification()) {
    out.state = read_current_state(c, {}, c.diags);
    return;
  }
  const std::optional<size_t> copied = wants_migration(options) ? copy_local_states(c, options, c.diags) : std::nullopt;
  out.copied = copied.value_or(0);
  if (options.reconfigure || copied) record_backend(c, true, c.diags);
  out.state = read_current_state(c, {}, c.diags);
  if (!c.diags.has_errors()) record_backend(c, false, c.diags);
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
  const remote::Outcome<Value> before = remote::conform_settings(kind.settings, record.config);
  if (record.type != kind.name || before.failure) return;
  bool only_credentials = true;
  for (const remote::Setting& setting : kind.settings) {
    if (before.value.find(setting.name)->equals_raw(*settings.find(setting.name))) continue;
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
  auto is_compound = [&](std::string_view name) {
    const auto setting = std::ranges::find(kind->settings, name, &remote::Setting::name);
    return setting != kind->settings.end() && !setting->type.is_primitive();
  };
  for (const std::string& given : options.arguments)
    load::add_backend_config(block, given, is_compound, c.sources, c.names, c.diags);
  if (c.diags.has_errors()) return std::nullopt;
  const bool valid = record && is_record_of(*record, *kind, *own);
  // What an earlier `init` was told beyond the block stays, unless this one is told something.
  if (valid && options.arguments.empty() && !options.reconfigure) {
    std::optional<StatePlace> place = remote_place(c, block.type, record->config, block, c.diags);
    return place ? std::optional(BackendTarget{std::move(*place), std::nullopt, {}, true}) : std::nullopt;
  }
  const std::optional<Value> settings = conform_block(*kind, block, c.diags);
  std::optional<StatePlace> place = settings ? remote_place(c, block.type, *settings, block, c.diags) : std::nullopt;
  if (!settings || !place) return std::nullopt;
  BackendTarget target{std::move(*place), make_remote_record(*kind, *settings, *own), {}};
  if (record) compare_with_record(c, *kind, *settings, *record, target);
  if (valid && target.is_recorded_place && target.changed.empty()) target.record.reset();
  return target;
}

std::optional<BackendTarget> local_target(Compilation& c) {
  BackendTarget target{default_place(c), std::nullopt, {}};
  if (!c.is_specification()) target.place.local = configured_backend(c, c.diags);
  if (c.diags.has_errors()) return std::nullopt;
  return target;
}

// Where the states have been so far.
std::optional<StatePlace> recorded_place(Compilation& c, const std::optional<RemoteRecord>& record) {
  if (record) return remote_place(c, record->type, record->config, {}, c.diags);
  // A record that cannot be read may name another state.
  runtime::FileError error;
  const std::string text = runtime::read_file(backend_record_path(c), error).value_or("");
  if (error.code != 0 || (!text.empty() && !decode_json(text).ok())) {
    c.diags.emit({}, diag::StateDamaged, backend_record_path(c), error.code != 0 ? error.what : "it is not JSON")
        .help("run `pravoc init -reconfigure` to record the backend again, without migrating any state");
    return std::nullopt;
  }
  StatePlace place = default_place(c);
  if (!c.is_specification()) place.local = recorded_backend(c);
  return place;
}

// Nothing if the state cannot be read.
std::optional<std::string> lineage_at(const StatePlace& place, const std::string& workspace) {
  Diagnostics ignored;
  std::optional<runtime::StateBackend> backend = open_state(place, workspace, {}, StateAccess::Read, ignored);
  const auto state = backend ? runtime::StateManager(std::move(*backend)).read(ignored) : std::nullopt;
  return state ? std::optional(state->lineage) : std::nullopt;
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

// A workspace whose local state would be left behind.
std::optional<std::string> workspace_in_use(const StatePlace& place) {
  for (const std::string& name : workspace_names(place.local)) {
    Diagnostics ignored;
    std::optional<runtime::StateBackend> backend = open_state(place, name, {}, StateAccess::Read, ignored);
    if (!backend) continue;
    runtime::StateManager manager(std::move(*backend));
    const std::optional<runtime::State> state = manager.read(ignored);
    if (!state || !state->empty() || !manager.pending_journal().empty()) return name;
  }
  return std::nullopt;
}

// Migrates, or makes sure that no state is left behind. False after an error.
bool leave_recorded_place(Compilation& c, const std::optional<RemoteRecord>& record, const BackendTarget& target,
                          SourceRange range, const BackendInitOptions& options, size_t& copied) {
  if (record && !wants_migration(options)) {
    Diagnostics ignored;
    const std::optional<StatePlace> from = remote_place(c, record->type, record->config, {}, ignored);
    auto report =
        c.diags.emit(range, diag::BackendChanged, from ? place_name(*from) : "backend " + printable(record->type),
                     place_name(target.place));
    advise_on_backend_change(c, report);
    if (!target.changed.empty()) report.note({}, fmt::format("changed: {}", fmt::join(target.changed, ", ")));
    return false;
  }
  std::optional<StatePlace> from = recorded_place(c, record);
  if (!from) return false;
  from->cipher = target.place.cipher;
  if (wants_migration(options)) return migrate_states(*from, target.place, options, copied, c.diags);
  const std::optional<std::string> used = workspace_in_use(*from);
  if (used)
    advise_on_backend_change(
        c, c.diags.emit(range, diag::BackendChanged, place_name(*from, *used), place_name(target.place)));
  return !used;
}

void record_target(Compilation& c, const BackendTarget& target) {
  if (target.record) write_remote_record(c, *target.record, c.diags);
  if (target.place.remote) return;
  if (!c.is_specification() && c.terraform().root().backend) return record_backend(c, true, c.diags);
  std::error_code failure;
  std::filesystem::remove(backend_record_path(c), failure);
  if (failure) c.diags.emit({}, diag::BackendNotRecorded, failure.message());
}

InitializedBackend settle_backend(Compilation& c, const BackendInitOptions& options) {
  InitializedBackend out;
  const std::optional<load::BackendBlock> block = find_remote_block(c, c.diags);
  if (c.diags.has_errors()) return out;
  const std::optional<RemoteRecord> record = read_remote_record(c);
  if (!block && !record && options.migrate && c.is_specification())
    c.diags.emit({}, diag::NotForSpecification, "`-migrate-state`", "add a `backend` block to `pravoc.hcl` first");
  out.valid_arguments = !c.diags.has_errors() && (block || read_local_arguments(c, options));
  if (!out.valid_arguments) return out;
  if (!block && !record) {
    initialize_local(c, options, out);
    return out;
  }
  out.involves_remote = true;
  if (!block && !options.reconfigure && !wants_migration(options)) {
    out.state = read_current_state(c, {}, c.diags);
    return out;
  }
  std::optional<BackendTarget> target = block ? remote_target(c, *block, record, options) : local_target(c);
  if (!target || !add_cipher(target->place, c, c.diags)) return out;
  if (record && !options.reconfigure && target->is_recorded_place && !target->changed.empty())
    target->is_recorded_place = !credentials_select_other_state(c, *record, target->place);
  if (!options.reconfigure && !target->is_recorded_place &&
      !leave_recorded_place(c, record, *target, block ? block->header : SourceRange(), options, out.copied))
    return out;
  // A workspace that the backend cannot have can only be left once the backend is recorded.
  const bool only_default = target->place.remote && !target->place.remote->has_workspaces();
  if (std::optional<runtime::StateBackend> backend =
          open_state(target->place, only_default ? "default" : likely_workspace(c), {}, StateAccess::Read, c.diags))
    out.state = runtime::StateManager(std::move(*backend)).read(c.diags);
  if (out.state) record_target(c, *target);
  return out;
}

}  // namespace

InitializedBackend initialize_backend(Compilation& c, const BackendInitOptions& options) {
  const auto recorded = [&] {
    runtime::FileError ignored;  // settle_backend() reports it
    return runtime::read_file(backend_record_path(c), ignored).value_or("");
  };
  const std::string before = recorded();
  InitializedBackend out = settle_backend(c, options);
  out.was_recorded = !before.empty();
  if (const std::string after = recorded(); out.state && !after.empty() && (after != before || options.reconfigure)) {
    const std::optional<RemoteRecord> record = read_remote_record(c);
    out.configured = record ? record->type : "local";
  }
  return out;
}

}  // namespace pravo::driver
