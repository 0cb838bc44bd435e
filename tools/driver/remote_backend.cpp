#include "tools/driver/remote_backend.h"

#include <filesystem>

#include <fmt/format.h>

#include "frontend/settings/backend_settings.h"
#include "frontend/settings/preflight_settings.h"
#include "frontend/terraform/load/file_system.h"
#include "frontend/terraform/load/files.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/install.h"
#include "ir/diagnostics/load.h"
#include "runtime/backend/kinds/kinds.h"
#include "runtime/support/visible.h"
#include "tools/driver/backend_record.h"
#include "tools/driver/workspaces.h"

namespace pravo::driver {

namespace {

// The settings file, if it may have a `backend` block.
std::optional<FileId> add_backend_settings(Compilation& c, Diagnostics& diags) {
  const std::string name(settings::kSettingsFileName);
  const std::string path = c.environment.resolve(c.prefix + name);
  if (std::error_code ignored;
      load::file_kind(path) == load::FileKind::Missing && !std::filesystem::is_symlink(path, ignored))
    return std::nullopt;
  load::FileText file = load::read_file(path);
  if (!file.error.empty() && c.is_specification()) diags.emit({}, diag::FileUnreadable, c.prefix + name, file.error);
  if (file.text.find("backend") == std::string::npos) return std::nullopt;
  return c.sources.add(name, std::move(file.text));
}

std::optional<load::BackendBlock> specification_block(Compilation& c, Diagnostics& diags) {
  const std::optional<FileId> file = add_backend_settings(c, diags);
  std::optional<load::BackendBlock> block =
      file ? settings::read_backend_settings(c.sources, *file, c.names, diags) : std::nullopt;
  if (block && block->type.empty())
    diags.emit(block->header, diag::InvalidBackendSetting, "backend", "the block needs one label, its type");
  else if (block && block->type == "local")
    diags.emit(block->header, diag::NotForSpecification, "the `local` backend",
               "remove the block to keep the state in the directory `pravo.state`");
  return block;
}

// Whether the configuration certainly has no block for a remote backend.
bool denies_remote_backend(const Compilation& c) {
  if (c.is_specification()) return true;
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

void refuse_settings_backend(Compilation& c, FileId file, Diagnostics& diags) {
  if (c.is_specification()) return;
  Diagnostics ignored;
  if (const auto block = settings::read_backend_settings(c.sources, file, c.names, ignored))
    diags.emit(block->header, diag::UnknownBlock, "backend", "the settings file of a Terraform configuration")
        .help("move it into the `terraform` block");
}

bool has_settings_backend(const std::string& directory) {
  Compilation c;
  c.prefix = directory + "/";
  return specification_block(c, c.diags).has_value();
}

std::optional<load::BackendBlock> find_remote_block(Compilation& c, Diagnostics& diags) {
  const size_t errors = diags.error_count();
  std::optional<load::BackendBlock> block;
  if (c.is_specification()) {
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
  auto report = diags.emit(range, diag::BackendNotSupported, printable(type), remote::backend_names());
  if (type == "cloud" || type == "remote")
    report.note({},
                "pravoc does not connect to HCP Terraform or Terraform Enterprise; use Terraform, or migrate the state "
                "with it");
  return nullptr;
}

std::optional<Value> conform_block(const remote::BackendKind& kind, const load::BackendBlock& block,
                                   Diagnostics& diags) {
  remote::Outcome<Value> settings = remote::conform_settings(kind.settings, block.object());
  if (!settings.failure) return std::move(settings.value);
  report_invalid_setting(block, block.type, *settings.failure, diags);
  return std::nullopt;
}

std::optional<StatePlace> remote_place(const Compilation& compilation, const std::string& type, const Value& settings,
                                       const load::BackendBlock& block, Diagnostics& diags) {
  const remote::BackendKind* kind = find_kind(type, block.header, diags);
  if (kind == nullptr) return std::nullopt;
  auto backend = remote::configure_backend(*kind, settings, compilation.environment);
  if (backend.failure) {
    report_invalid_setting(block, type, *backend.failure, diags);
    return std::nullopt;
  }
  StatePlace place = default_place(compilation);
  place.type = type;
  place.remote = std::move(backend.value);
  return place;
}

std::optional<StatePlace> settled_remote_place(const Compilation& compilation,
                                               const std::optional<load::BackendBlock>& block,
                                               const std::optional<RemoteRecord>& record, Diagnostics& diags) {
  if (!block) {
    PRAVOC_CHECK(record.has_value());
    // Where the files are missing or cannot be read, the record is all there is.
    if (!denies_remote_backend(compilation)) return remote_place(compilation, record->type, record->config, {}, diags);
    const load::LocalBackend now =
        compilation.is_specification() ? specification_backend() : configured_backend(compilation, diags);
    advise_on_backend_change(
        compilation, diags.emit({}, diag::BackendChanged, "backend " + printable(record->type), printable(now.path)));
    return std::nullopt;
  }
  const remote::BackendKind* kind = find_kind(block->type, block->header, diags);
  const std::optional<Value> settings = kind == nullptr ? std::nullopt : conform_block(*kind, *block, diags);
  if (!settings) return std::nullopt;
  if (record && is_record_of(*record, *kind, *settings))
    return remote_place(compilation, record->type, record->config, *block, diags);
  const auto report = diags.emit(block->header, diag::BackendNotInitialized, block->type,
                                 record ? "has changed since `init`" : "is not initialized");
  if (record) advise_on_backend_change(compilation, report);
  return std::nullopt;
}

std::string place_name(const StatePlace& place, const std::string& workspace) {
  return printable(place.remote ? place.remote->open(workspace)->name() : workspace_state_path(place.local, workspace));
}

}  // namespace pravo::driver
