#include "tools/driver/state/state_place.h"

#include <filesystem>

#include <fmt/format.h>

#include "ir/base/duration.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/backend/local/state_directory.h"
#include "runtime/backend/remote/journal_directory.h"
#include "runtime/backend/remote/remote_state.h"
#include "runtime/state/cue/specification_state.h"
#include "runtime/state/cue_file_names.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/empty_configuration.h"
#include "tools/driver/compile/settings_backend.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/repository/environment_guard.h"
#include "tools/driver/state/backend_record.h"
#include "tools/driver/state/ci_job.h"
#include "tools/driver/state/encryption.h"
#include "tools/driver/state/environment_backend.h"
#include "tools/driver/state/hosted_workspaces.h"
#include "tools/driver/state/record_directory.h"
#include "tools/driver/state/remote_backend.h"

namespace pravo::driver {

namespace {

bool has_backup_path(const StateOptions& options) { return !options.backup_path.empty() && options.backup_path != "-"; }

std::optional<runtime::StateBackend> open_local_state(const StatePlace& place, const std::string& workspace,
                                                      const StateOptions& options, StateAccess access,
                                                      Diagnostics& diags) {
  if (place.specification && !options.state_out_path.empty()) {
    diags.emit({}, diag::StateUnsupported, "`-state-out`", "a specification")
        .help("copy the state directory, and name the copy with `-state`");
    return std::nullopt;
  }
  runtime::StatePaths paths{options.state_path, options.state_out_path, options.backup_path, place.specification};
  if (paths.read.empty()) paths.read = workspace_state_path(place.local, workspace);
  for (std::string* path : {&paths.read, &paths.write, &paths.backup})
    if (path != &paths.backup || *path != "-") *path = place.environment.resolve(*path);
  while (paths.specification && paths.read.size() > 1 && paths.read.ends_with('/')) paths.read.pop_back();
  if (access == StateAccess::Edit && !has_backup_path(options))
    paths.backup = dated_backup(paths.write.empty() ? paths.read : paths.write);
  std::error_code ignored;
  const auto has = [&](std::string_view file) {
    return std::filesystem::exists(fmt::format("{}/{}", paths.read, file), ignored);
  };
  const bool is_plain_directory = has(runtime::kMetaFile) && !has(runtime::kCommitFile);
  // A plain directory can be read without a fallback, as when it moves to a backend.
  const std::shared_ptr<const runtime::Cipher> cipher =
      is_plain_directory && access == StateAccess::Read ? nullptr : place.cipher;
  if (is_plain_directory && cipher != nullptr && !cipher->open("plain").ok()) {
    diags.emit({}, diag::EncryptionNotSupported, printable(paths.read));
    return std::nullopt;
  }
  runtime::StateBackend backend = runtime::local_backend(std::move(paths));
  backend.cipher = cipher;
  return backend;
}

std::optional<runtime::StateBackend> open_remote_state(const StatePlace& place, const std::string& workspace,
                                                       const StateOptions& options, StateAccess access,
                                                       Diagnostics& diags) {
  // Terraform ignores them, and so changes the remote state when the user has named a file.
  if (!options.state_path.empty() || !options.state_out_path.empty()) {
    diags
        .emit({}, diag::StateUnsupported, options.state_path.empty() ? "`-state-out`" : "`-state`",
              fmt::format("the `{}` backend", place.type))
        .help("omit the option; `pravoc state pull` prints a copy of the state");
    return std::nullopt;
  }
  if (!has_workspace_support(place, workspace, diags)) return std::nullopt;
  if (access != StateAccess::Read && !require_local_execution(place, workspace, diags)) return std::nullopt;
  remote::RemoteOptions remote;
  remote.outage->stop = place.stop;
  remote.outage->notice = place.notice;
  if (const std::string text = place.environment.get("PRAVO_OUTAGE_TIMEOUT"); !text.empty()) {
    const std::optional<std::chrono::milliseconds> timeout = parse_timeout(text);
    if (!timeout) {
      diags.emit({}, diag::InvalidBackendSetting, "PRAVO_OUTAGE_TIMEOUT", "it must be a duration, such as `10m`");
      return std::nullopt;
    }
    remote.outage->timeout = *timeout;
  }
  if (const std::string text = place.environment.get("PRAVO_LEASE_DURATION"); !text.empty()) {
    remote.lease_duration =
        std::chrono::ceil<std::chrono::seconds>(parse_timeout(text).value_or(std::chrono::seconds(0)));
    if (remote.lease_duration.count() <= 0 || remote.lease_duration > remote::kLongestLeaseDuration) {
      diags.emit({}, diag::InvalidBackendSetting, "PRAVO_LEASE_DURATION", "it must be a duration from `1s` to `100s`");
      return std::nullopt;
    }
  }
  if (place.specification) remote.codec = &runtime::specification_state_codec();
  remote.local_directory = data_directory(place.environment);
  remote.spare_directories = remote::spare_directories(place.environment);
  if (has_backup_path(options))
    remote.backup = place.environment.resolve(options.backup_path);
  else if (access == StateAccess::Edit)
    remote.backup =
        dated_backup(place.environment.resolve(place.local.path + (workspace == "default" ? "" : "." + workspace)));
  runtime::StateBackend backend = remote::remote_state(place.remote, workspace, remote);
  backend.cipher = place.cipher;
  return backend;
}

}  // namespace

bool has_workspace_support(const StatePlace& place, const std::string& workspace, Diagnostics& diags) {
  const std::string only = place.remote->only_workspace();
  if (only.empty() ? workspace != "default" || place.remote->has_default() : workspace == only) return true;
  if (only.empty())
    diags.emit({}, diag::WorkspaceMissing, workspace)
        .help("hosted workspaces have other names; run `pravoc workspace select NAME`, or set TF_WORKSPACE");
  else if (auto report = diags.emit({}, diag::WorkspacesNotSupported, place.type, workspace); only != "default")
    report.help(
        fmt::format("the block names the workspace `{}`; unset TF_WORKSPACE, and run `pravoc init`", printable(only)));
  return false;
}

bool is_state_directory(const std::string& path) {
  std::error_code ignored;
  return !path.empty() && (std::filesystem::exists(fmt::format("{}/{}", path, runtime::kManifestFile), ignored) ||
                           std::filesystem::exists(fmt::format("{}/{}", path, runtime::kCommitFile), ignored));
}

std::unique_ptr<Compilation> load_for_state(const Environment& environment, Diagnostics& diags,
                                            const std::vector<frontend::VarArgument>& variables) {
  const std::optional<DirectoryLanguage> found = find_language(".", environment, diags);
  if (!found) return nullptr;
  if (found->language == Language::Specification) {
    auto compilation = std::make_unique<Compilation>();
    compilation->environment = environment;
    compilation->language = Language::Specification;
    compilation->configuration = unreadable_configuration();
    return compilation;
  }
  CompileOptions options;
  options.environment = environment;
  options.run_lowering = false;
  options.read_variables = false;
  options.variables = variables;
  add_environment_inputs(environment, options.variables, options.tags);
  options.sources = CompileOptions::Sources::Optional;
  std::unique_ptr<Compilation> compilation = compile(options);
  if (compilation->configuration->readable()) return compilation;
  // The dialect is invalid, so it is not known which files have the backend.
  for (const Diagnostic& fault : compilation->diags.all()) {
    Diagnostic unplaced(fault.kind, {});
    unplaced.message = fault.range.valid() ? "`pravoc.hcl`: " + fault.message : fault.message;
    unplaced.help = fault.help;
    diags.add(std::move(unplaced));
  }
  return nullptr;
}

StatePlace default_place(const Compilation& compilation) {
  StatePlace place;
  place.specification = compilation.is_specification();
  place.environment = compilation.environment;
  if (place.specification) place.local = specification_backend();
  return place;
}

std::optional<StatePlace> find_backend(Compilation& compilation, Diagnostics& diags, bool is_complete,
                                       bool needs_state) {
  const size_t errors = diags.error_count();
  if (!check_environment(compilation, compilation.variable_arguments, diags, needs_state)) return std::nullopt;
  std::optional<load::BackendBlock> block = find_remote_block(compilation, diags);
  if (diags.error_count() > errors) return std::nullopt;
  const std::optional<RemoteRecord> record = read_remote_record(compilation);
  if (record && has_copied_record(compilation.environment)) {
    diags.emit({}, diag::BackendNotInitialized, record->type, "was initialized in another root")
        .help(advice_to_initialize(compilation));
    return std::nullopt;
  }
  if (block && !record && is_complete) {
    add_backend_options(*block, environment_backend_arguments(compilation), compilation, diags);
    if (diags.error_count() > errors) return std::nullopt;
    return remote_place(compilation, block->type, block->object(), *block, diags);
  }
  if (block && record && !check_recorded_environment(compilation, *block, *record, diags)) return std::nullopt;
  if (block || record) return settled_remote_place(compilation, block, record, diags);
  StatePlace place = default_place(compilation);
  if (!has_terraform_blocks(compilation)) return place;
  if (const std::vector<std::string> arguments = environment_backend_arguments(compilation); !arguments.empty())
    compilation.backend_arguments =
        load::read_backend_arguments(arguments, compilation.terraform(), compilation.sources, compilation.names, diags);
  const load::LocalBackend configured = configured_backend(compilation, diags);
  if (diags.error_count() > errors) return std::nullopt;
  std::optional<load::LocalBackend> settled = settled_backend(compilation, configured, diags);
  if (!settled) return std::nullopt;
  place.is_unconfigured = !compilation.terraform().root().backend && *settled != configured;
  place.local = std::move(*settled);
  return place;
}

bool add_cipher(StatePlace& place, Compilation& compilation, Diagnostics& diags) {
  const std::optional<Encryption> encryption = load_encryption(compilation, diags);
  if (encryption) place.cipher = encryption->state;
  return encryption.has_value();
}

std::optional<runtime::StateBackend> open_state(const StatePlace& place, const std::string& workspace,
                                                const StateOptions& options, StateAccess access, Diagnostics& diags) {
  // The name becomes part of a path.
  if (!is_workspace_name(workspace)) {
    diags.emit({}, diag::InvalidWorkspaceName, printable(workspace));
    return std::nullopt;
  }
  // The configuration may have moved, with its `prevent_destroy`, and left the record behind.
  if (place.is_unconfigured && access != StateAccess::Read && options.state_path.empty()) {
    diags.emit({}, diag::BackendNotInitialized, place.type, "is recorded in this directory, but not configured")
        .help("change to the directory of the configuration, or restore its `backend` block");
    return std::nullopt;
  }
  std::optional<runtime::StateBackend> backend =
      (place.remote ? open_remote_state : open_local_state)(place, workspace, options, access, diags);
  if (backend) backend->job = ci_job(place.environment);
  if (backend) backend->actor = ci_actor(place.environment);
  return backend;
}

std::string likely_workspace(Compilation& compilation) {
  Diagnostics ignored;
  return selected_workspace(workspace_tag(compilation, ignored), compilation.tags, compilation.environment, ignored)
      .value_or(current_workspace(compilation.environment));
}

std::optional<runtime::State> read_current_state(Compilation& compilation, const StateOptions& options,
                                                 Diagnostics& diags) {
  std::optional<StatePlace> place = find_backend(compilation, diags);
  if (!place || !add_cipher(*place, compilation, diags)) return std::nullopt;
  std::optional<runtime::StateBackend> backend =
      open_state(*place, likely_workspace(compilation), options, StateAccess::Read, diags);
  return backend ? runtime::StateManager(std::move(*backend)).read(diags) : std::nullopt;
}

load::LocalBackend resolved_backend(const StatePlace& place) {
  return {place.environment.resolve(place.local.path), place.environment.resolve(place.local.workspace_dir)};
}

std::optional<std::vector<std::string>> list_workspaces(const StatePlace& place, Diagnostics& diags) {
  if (!place.remote) return workspace_names(resolved_backend(place));
  std::expected<std::vector<std::string>, remote::Failure> names = remote::list_workspaces(*place.remote);
  if (names) return std::move(*names);
  diags.emit({}, diag::StateUnreadable, names.error().what);
  return std::nullopt;
}

bool create_workspace(const StatePlace& place, const std::string& name, const StateOptions& options,
                      const std::atomic<int>* stop, Diagnostics& diags) {
  if (!place.remote) return make_workspace(resolved_backend(place), name, diags);
  if (hosted_organization(place) != nullptr)
    return has_workspace_support(place, name, diags) && ensure_hosted_workspace(place, name, diags) &&
           require_local_execution(place, name, diags);
  std::optional<runtime::StateBackend> backend = open_state(place, name, {}, StateAccess::Write, diags);
  if (!backend) return false;
  runtime::StateManager manager(std::move(*backend));
  if (options.lock && !manager.lock("workspace-new", options.lock_timeout, diags, stop)) return false;
  std::optional<runtime::State> state =
      manager.read(diags, options.lock ? runtime::Recovery::Written : runtime::Recovery::None);
  // Somebody else may have been faster.
  const bool stored = state && (manager.found() || manager.write(*state, no_schemas(), true, diags));
  return manager.unlock(diags) && stored;
}

runtime::StateSchemas& no_schemas() {
  static runtime::NoSchemas none;
  return none;
}

std::string dated_backup(const std::string& path) {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  for (auto second = std::chrono::duration_cast<std::chrono::seconds>(now).count();; ++second) {
    std::string name = fmt::format("{}.{}.backup", path, second);
    if (std::error_code ignored; !std::filesystem::exists(name, ignored)) return name;
  }
}

}  // namespace pravo::driver
