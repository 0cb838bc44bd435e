#include "tools/driver/repository/real_paths.h"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "frontend/files/files.h"

namespace pravo::driver {

std::string resolve_links(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::canonical(path, ignored).string();
}

ReportedPaths::ReportedPaths(const std::vector<std::string>& arguments) {
  const auto add = [&](const std::string& directory) {
    std::string real = resolve_links(directory);
    if (real.empty()) return;
    std::string reported = load::join_path(".", directory);
    // `link/..` is not the directory that holds the link.
    if (resolve_links(reported) != real) return;
    if (!real.ends_with('/')) real += '/';
    anchors_.emplace_back(std::move(real), std::move(reported));
  };
  if (std::ranges::any_of(arguments, [](const std::string& argument) { return !argument.starts_with('/'); })) {
    working_directory_ = resolve_links(".");
    add(".");
  }
  for (const std::string& argument : arguments) add(argument);
}

std::string ReportedPaths::of(const std::string& real) const {
  for (const auto& [directory, reported] : anchors_)
    if (real.starts_with(directory)) return load::join_path(reported, std::string_view(real).substr(directory.size()));
  if (working_directory_.empty()) return real;
  return std::filesystem::path(real).lexically_relative(working_directory_).string();
}

}  // namespace pravo::driver
