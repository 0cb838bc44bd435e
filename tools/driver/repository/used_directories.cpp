#include "tools/driver/repository/used_directories.h"

#include <filesystem>
#include <iterator>
#include <set>
#include <string_view>
#include <system_error>

#include "frontend/files/files.h"
#include "frontend/terraform/load/directory_files.h"
#include "tools/driver/repository/pattern.h"
#include "tools/driver/repository/real_paths.h"

namespace pravo::driver {

namespace {

std::vector<std::string> imported_directories(const Compilation& compilation) {
  std::set<std::string> read;
  for (const FileId file : compilation.configuration->files()) {
    const std::filesystem::path name(compilation.sources.name(file));
    // A directory whose files are only embedded may be a root.
    if (name.extension() != ".cue") continue;
    read.insert(resolve_links(compilation.prefix / name.parent_path() / ".") + "/");
  }
  const std::string own = resolve_links(compilation.prefix + ".") + "/";
  std::vector<std::string> out;
  for (auto at = read.begin(); at != read.end(); ++at) {
    // The directories above a package are read too, and may hold another root.
    const auto next = std::next(at);
    if (*at == own || (next != read.end() && next->starts_with(*at))) continue;
    out.push_back(at->substr(0, at->size() - 1));
  }
  return out;
}

// Finds `source = "./x"`, `source = "../x"` and their JSON forms, by the slash, which is their rarest character.
void add_local_sources(std::string_view text, std::vector<std::string>& out) {
  for (size_t slash = text.find('/'); slash != std::string_view::npos; slash = text.find('/', slash + 1)) {
    std::string_view before = text.substr(0, slash);
    if (!before.ends_with("\".") && !before.ends_with("\"..")) continue;
    const size_t begin = before.rfind('"') + 1;
    before = before.substr(0, before.find_last_not_of("\"=: \t", begin - 1) + 1);
    if (before.ends_with("source")) out.emplace_back(text.substr(begin, text.find_first_of("\"\n", begin) - begin));
  }
}

}  // namespace

std::vector<std::string> guess_local_sources(const std::string& directory) {
  std::vector<std::string> out;
  const load::DirectoryFiles files = load::list_directory(directory);
  for (const auto* names : {&files.primary, &files.overrides, &files.tofu}) {
    for (const std::string& name : *names) {
      const std::string path = std::filesystem::path(directory) / name;
      // A pipe can be read only once.
      if (std::error_code ignored; files.all_regular || std::filesystem::is_regular_file(path, ignored))
        add_local_sources(load::read_regular_file(path).text, out);
    }
  }
  return out;
}

std::vector<std::string> used_directories(const Compilation& compilation) {
  if (!compilation.configuration->readable()) return {};
  if (!compilation.is_terraform()) return imported_directories(compilation);
  std::vector<std::string> out;
  const auto& modules = compilation.terraform().modules;
  for (size_t i = 1; i < modules.size(); ++i) out.push_back(modules[i].canonical);
  return out;
}

std::vector<std::string> test_helper_directories(const Compilation& compilation) {
  if (!compilation.configuration->readable() || !compilation.is_terraform()) return {};
  const std::string tests = compilation.terraform().root().canonical + "/tests";
  std::vector<std::string> out;
  for (const auto& tested : compilation.terraform().test_modules)
    for (const load::Module& module : tested->modules)
      if (repository::is_within(module.canonical, tests)) out.push_back(module.canonical);
  return out;
}

}  // namespace pravo::driver
