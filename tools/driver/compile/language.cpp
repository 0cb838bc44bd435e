#include "tools/driver/compile/language.h"

#include <algorithm>
#include <filesystem>
#include <string_view>
#include <system_error>
#include <vector>

#include "frontend/cue/frontend.h"
#include "frontend/cue/load/package.h"
#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/terraform/frontend.h"
#include "frontend/terraform/load/file_names.h"
#include "ir/diagnostics/commands.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/settings_backend.h"

namespace pravo::driver {

namespace {

// The first source file of each language, in lexical order; empty if there is none.
struct FirstSources {
  std::string terraform;
  std::string specification;
};

FirstSources first_sources(const std::string& directory) {
  FirstSources first;
  std::vector<std::string> cue_files;
  std::error_code error;
  for (const load::DirectoryEntry& entry : load::directory_entries(directory, error)) {
    const std::string& name = entry.name;
    if (name.starts_with('.')) continue;
    if (name.ends_with(".cue")) cue_files.push_back(name);
    const bool terraform = load::is_configuration_name(name);
    if (terraform && (first.terraform.empty() || name < first.terraform)) first.terraform = name;
  }
  if (cue_files.empty() || !cue::holds_specification(Environment(), directory)) return first;
  std::ranges::sort(cue_files);
  // None does if the import is in another package.
  const auto importing = std::ranges::find_if(cue_files, [&](const std::string& name) {
    const std::string path = load::join_path(directory, name);
    return load::file_kind(path) == load::FileKind::Regular &&
           cue::mentions(load::read_file(path).text, "\"pravo.dev/");
  });
  first.specification = importing == cue_files.end() ? cue_files.front() : *importing;
  return first;
}

bool has_entry(const std::string& directory, std::string_view name) {
  std::error_code ignored;
  return std::filesystem::exists(std::filesystem::symlink_status(std::filesystem::path(directory) / name, ignored));
}

}  // namespace

std::optional<DirectoryLanguage> find_language(const std::string& directory, const Environment& environment,
                                               Diagnostics& diags) {
  const std::string path = environment.resolve(directory);
  const FirstSources first = first_sources(path);
  if (!first.terraform.empty() && !first.specification.empty()) {
    diags.emit({}, diag::TwoLanguages, printable(load::join_path(directory, first.terraform)),
               printable(load::join_path(directory, first.specification)));
    return std::nullopt;
  }
  if (!first.specification.empty()) return DirectoryLanguage{Language::Specification, false};
  if (!first.terraform.empty() ||
      !(has_entry(path, "pravo.state") || has_entry(path, "pravo.state.d") || has_settings_backend(path)))
    return DirectoryLanguage();
  for (const std::string_view state : {"terraform.tfstate", "terraform.tfstate.d"})
    if (has_entry(path, state)) {
      diags.emit({}, diag::TwoStates, state);
      return std::nullopt;
    }
  return DirectoryLanguage{Language::Specification, true};
}

bool is_specification_directory(const std::string& directory) {
  Diagnostics ignored;
  const std::optional<DirectoryLanguage> found = find_language(directory, Environment(), ignored);
  return found && found->language == Language::Specification;
}

const frontend::Frontend& frontend_of(Language language) {
  return language == Language::Specification ? frontend::cue_frontend() : frontend::terraform_frontend();
}

bool has_sources(const std::string& directory) {
  const FirstSources first = first_sources(directory);
  return !first.terraform.empty() || !first.specification.empty();
}

}  // namespace pravo::driver
