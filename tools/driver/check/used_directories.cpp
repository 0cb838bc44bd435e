#include "tools/driver/check/used_directories.h"

#include <filesystem>
#include <iterator>
#include <set>
#include <system_error>

#include "tools/driver/check/real_paths.h"

namespace pravo::driver {

namespace {

std::vector<std::string> imported_directories(const Compilation& compilation) {
  std::set<std::string> read;
  for (const FileId file : compilation.configuration->files()) {
    const std::filesystem::path name(compilation.sources.name(file));
    read.insert(resolve_links(compilation.prefix / name.parent_path() / ".") + "/");
  }
  const std::string own = resolve_links(compilation.prefix + ".") + "/";
  std::vector<std::string> out;
  for (auto at = read.begin(); at != read.end(); ++at) {
    // The directories above a package are read too, and may hold another root.
    const auto next = std::next(at);
    if (*at == own || (next != read.end() && next->starts_with(*at))) continue;
    // A package that has a state is a root, too.
    if (std::error_code ignored; !std::filesystem::exists(*at + "pravo.state", ignored))
      out.push_back(at->substr(0, at->size() - 1));
  }
  return out;
}

}  // namespace

std::vector<std::string> used_directories(const Compilation& compilation) {
  if (!compilation.configuration->readable()) return {};
  if (!compilation.is_terraform()) return imported_directories(compilation);
  std::vector<std::string> out;
  const auto& modules = compilation.terraform().modules;
  for (size_t i = 1; i < modules.size(); ++i) out.push_back(modules[i].canonical);
  return out;
}

}  // namespace pravo::driver
