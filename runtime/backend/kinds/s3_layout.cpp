#include "runtime/backend/kinds/s3_layout.h"

#include <filesystem>

#include <fmt/format.h>

namespace pravo::remote::s3 {

namespace {

// Terraform resolves `.` and `..` in the key of a workspace, but not in that of `default`.
std::string resolved(const std::string& path) { return std::filesystem::path(path).lexically_normal().string(); }

}  // namespace

std::string Layout::object_of(std::string_view workspace) const {
  if (workspace == "default") return key;
  std::string object = resolved(fmt::format("{}{}/{}", listing_prefix(), workspace, key));
  if (object.ends_with('/')) object.pop_back();
  return object;
}

std::string Layout::listing_prefix() const {
  const std::string prefix = workspace_prefix.empty() ? "" : resolved(workspace_prefix + "/");
  return prefix == "." ? "" : prefix == ".." ? "../" : prefix;
}

std::string Layout::workspace_of(std::string_view object) const {
  const std::string prefix = listing_prefix();
  if (!object.starts_with(prefix)) return {};
  const std::string_view rest = object.substr(prefix.size());
  const std::string_view name = rest.substr(0, rest.find('/'));
  if (name.empty() || name == rest || name == "default" || object_of(name) != object) return {};
  return std::string(name);
}

}  // namespace pravo::remote::s3
