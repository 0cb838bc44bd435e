#include "ir/base/working_directory.h"

#include <filesystem>

#include "ir/base/path.h"

namespace pravo {

namespace {

// Empty without `-chdir`.
std::string& directory_before_chdir() {
  static std::string directory;
  return directory;
}

// An environment with a directory of its own does not depend on that of the process.
bool follows_chdir(const Environment& environment) {
  return !directory_before_chdir().empty() && environment.resolve(".") == ".";
}

}  // namespace

std::string logical_directory(const Environment& environment) {
  const std::string named = environment.get("PWD");
  std::error_code ignored;
  if (named.starts_with('/') && std::filesystem::equivalent(named, environment.resolve("."), ignored))
    return clean_path(named);
  return environment.absolute_directory();
}

std::string original_directory(const Environment& environment) {
  return follows_chdir(environment) ? directory_before_chdir() : logical_directory(environment);
}

std::string resolve_before_chdir(const Environment& environment, const std::string& path) {
  if (path.empty() || path.starts_with('/') || !follows_chdir(environment)) return environment.resolve(path);
  // Not cleaned: the operating system resolves a `..` from the real directory.
  return directory_before_chdir() + '/' + path;
}

std::error_code change_process_directory(const std::string& path) {
  directory_before_chdir() = logical_directory(Environment());
  std::error_code error;
  std::filesystem::current_path(path, error);
  return error;
}

}  // namespace pravo
