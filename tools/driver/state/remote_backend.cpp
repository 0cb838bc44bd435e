#include "tools/driver/state/remote_backend.h"

#include <filesystem>

#include <fmt/format.h>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/install.h"
#include "ir/diagnostics/load.h"
#include "runtime/backend/clients/clients.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/settings_backend.h"
#include "tools/driver/compile/workspaces.h"
#include "tools/driver/state/backend_record.h"
#include "tools/driver/state/environment_backend.h"
#include "tools/driver/state/hosted_workspaces.h"

namespace pravo::driver {

namespace {

// Whether the configuration certainly has no block for a remote backend.
bool denies_remote_backend(const Compilation& c) {
  if (c.traits().backend_in_settings) return true;
  if (!has_terraform_blocks(c)) return false;
  const load::Module& root = c.terraform().root();
  return root.backend || (!root.files.empty() && !c.diags.has_errors());
}

void report_invalid_setting(const load::BackendBlock& block, const std::string& type, const remote::Failure& failure,
                            Diagnostics& diags) {
  diags.emit(block.range_of(failure.argument), diag::InvalidBackendSetting, fmt::format("`{}` backend", type),
             runtime::visible_line(failure.what));
}

}  // namespace

bool has_terraform_blocks(const Compilation& compilation) {
  return compilation.configuration->readable() && compilation.is_terraform();
}

std::optional<load::BackendBlock> find_remote_block(Compilation& c, Diagnostics& diags) {
  const size_t errors = diags.error_count();
  std::optional<load::BackendBlock> block;
  if (c.traits().backend_in_settings) {
    block = specification_block(c, diags);
  } else if (has_terraform_blocks(c)) {
    if (const std::optional<FileId> file = add_backend_settings(c, diags)) refuse_settings_backend(c, *file, diags);
    const std::optional<load::Backend>& backend = c.terraform().root().backend;
    if (!backend || backend->type == "local" || find_kind(backend->type, backend->header, diags) == nullptr)
      return std::nullopt;
    block = load::BackendBlock{backend->type, backend->header, {}};
    load::add_backend_arguments(*block, *backend, c.sources, c.names, diags);
  }
  if (diags.error_count() > errors) return std::nullopt;
  return block;
}

const remote::BackendKind* find_kind(const std::string& type, SourceRange range, Diagnostics& diags) {
  const remote::BackendKind* kind = remote::find_backend_kind(type);
  if (kind != nullptr) return kind;
  diags.emit(range, diag::BackendNotSupported, printable(type), remote::backend_names());
  return nullptr;
}

std::optional<Value> conform_block(const remote::BackendKind& kind, const load::BackendBlock& block,
                                   Diagnostics& diags) {
  std::expected<Value, remote::Failure> settings = remote::conform_settings(kind.settings, block.object());
  if (settings) return std::move(*settings);
  report_invalid_setting(block, block.type, settings.error(), diags);
  return std::nullopt;
}

std::optional<StatePlace> remote_place(const Compilation& compilation, const std::string& type, const Value& settings,
                                       const load::BackendBlock& block, Diagnostics& diags) {
  const remote::BackendKind* kind = find_kind(type, block.header, diags);
  if (kind == nullptr) return std::nullopt;
  // A `cloud` block without `workspaces` takes the name from TF_WORKSPACE.
  const Environment& process = compilation.environment;
  const std::string declared =
      type == "cloud" ? selected_environment(process).value_or(RootEnvironment()).workspace : "";
  auto backend =
      remote::configure_backend(*kind, settings, declared.empty() ? process : in_workspace(process, declared));
  if (!backend) {
    report_invalid_setting(block, type, backend.error(), diags);
    return std::nullopt;
  }
  StatePlace place = default_place(compilation);
  place.type = type;
  place.settings = settings;
  place.remote = std::move(*backend);
  if (place.specification && hosted_organization(place) != nullptr) {
    diags.emit(block.header, diag::NotForSpecification, fmt::format("the `{}` backend", type),
               "its server accepts only Terraform's states; choose another backend");
    return std::nullopt;
  }
  return place;
}

std::optional<StatePlace> settled_remote_place(const Compilation& compilation,
                                               const std::optional<load::BackendBlock>& block,
                                               const std::optional<RemoteRecord>& record, Diagnostics& diags) {
  if (!block) {
    PRAVOC_CHECK(record.has_value());
    // Where the files are missing or cannot be read, the record is all there is.
    if (!denies_remote_backend(compilation)) {
      std::optional<StatePlace> place = remote_place(compilation, record->type, record->config, {}, diags);
      if (place) place->is_unconfigured = true;
      return place;
    }
    const load::LocalBackend now =
        compilation.traits().backend_in_settings ? specification_backend() : configured_backend(compilation, diags);
    advise_on_backend_change(
        compilation, diags.emit({}, diag::BackendChanged, "backend " + printable(record->type), printable(now.path)));
    return std::nullopt;
  }
  const remote::BackendKind* kind = find_kind(block->type, block->header, diags);
  const std::optional<Value> settings = kind == nullptr ? std::nullopt : conform_block(*kind, *block, diags);
  if (!settings) return std::nullopt;
  if (record && is_record_of(*record, *kind, *settings)) {
    std::optional<StatePlace> place = remote_place(compilation, record->type, record->config, *block, diags);
    const std::expected<Value, remote::Failure> recorded = remote::conform_settings(kind->settings, record->config);
    if (place) place->is_complete = recorded && recorded->equals_raw(*settings);
    return place;
  }
  if (!record && !check_record_access(compilation, diags)) return std::nullopt;
  auto report = diags.emit(block->header, diag::BackendNotInitialized, block->type,
                           record ? "has changed since `init`" : "is not initialized");
  report.help(advice_to_initialize(compilation));
  if (record) advise_on_backend_change(compilation, report);
  return std::nullopt;
}

std::string place_name(const StatePlace& place, const std::string& workspace) {
  return printable(place.remote ? place.remote->open(workspace)->name() : workspace_state_path(place.local, workspace));
}

}  // namespace pravo::driver
