#include "tools/driver/compile/settings_backend.h"

#include <algorithm>
#include <filesystem>

#include <llvm/ADT/StringRef.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/settings/backend_settings.h"
#include "frontend/settings/preflight_settings.h"
#include "frontend/settings/workspace_setting.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/install.h"
#include "ir/diagnostics/load.h"
#include "runtime/backend/kinds/kinds.h"

namespace pravo::driver {

namespace {

// Nothing if there is no file, or `is_needed` says so of its text.
std::optional<FileId> add_state_settings(Compilation& c, bool (*is_needed)(std::string_view), Diagnostics& diags) {
  const std::string name(settings::kSettingsFileName);
  const std::string path = c.environment.resolve(c.prefix + name);
  if (std::error_code ignored;
      load::file_kind(path) == load::FileKind::Missing && !std::filesystem::is_symlink(path, ignored))
    return std::nullopt;
  load::FileText file = load::read_file(path);
  if (!file.error.empty() && c.traits().backend_in_settings)
    diags.emit({}, diag::FileUnreadable, c.prefix + name, file.error);
  if (!is_needed(file.text)) return std::nullopt;
  return c.sources.add(name, std::move(file.text));
}

}  // namespace

std::optional<FileId> add_backend_settings(Compilation& c, Diagnostics& diags) {
  return add_state_settings(
      c, [](std::string_view text) { return text.find("backend") != std::string::npos; }, diags);
}

std::string workspace_tag(Compilation& c, Diagnostics& diags) {
  if (!c.traits().takes_tags) return {};
  // Either half of the name is enough to report a misspelling; a zero byte is a sign of UTF-16.
  const auto may_have_it = [](std::string_view text) {
    return llvm::StringRef(text).contains_insensitive("workspace") || llvm::StringRef(text).contains("_tag") ||
           text.find('\0') != std::string_view::npos;
  };
  const std::optional<FileId> file = add_state_settings(c, may_have_it, diags);
  const auto setting = file ? settings::read_workspace_setting(c.sources, *file, c.names, diags) : std::nullopt;
  return setting ? setting->tag : std::string();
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

void refuse_settings_backend(Compilation& c, FileId file, Diagnostics& diags) {
  if (c.traits().backend_in_settings) {
    if (!diags.has_errors()) settings::read_workspace_setting(c.sources, file, c.names, diags);
    return;
  }
  Diagnostics ignored;
  if (const auto block = settings::read_backend_settings(c.sources, file, c.names, ignored))
    diags.emit(block->header, diag::UnknownBlock, "backend", "the settings file of a Terraform configuration")
        .help("move it into the `terraform` block");
  if (const auto setting = settings::read_workspace_setting(c.sources, file, c.names, ignored))
    diags.emit(setting->range, diag::UnknownArgument, "workspace_tag", "the settings file of a Terraform configuration")
        .help("only a specification has tags; use `pravoc workspace select` or TF_WORKSPACE");
}

bool has_settings_backend(const std::string& directory) {
  Compilation c;
  c.prefix = directory + "/";
  return specification_block(c, c.diags).has_value();
}

void add_backend_options(load::BackendBlock& block, const std::vector<std::string>& arguments, Compilation& c,
                         Diagnostics& diags) {
  const remote::BackendKind* kind = remote::find_backend_kind(block.type);
  const auto is_compound = [&](std::string_view name) {
    return kind != nullptr && std::ranges::any_of(kind->settings, [&](const remote::Setting& setting) {
             return setting.name == name && !setting.type.is_primitive();
           });
  };
  for (const std::string& given : arguments)
    load::add_backend_config(block, given, is_compound, c.sources, c.names, diags);
}

}  // namespace pravo::driver
