#include "ir/base/path.h"

#include <algorithm>
#include <filesystem>

namespace pravo {

std::string clean_path(std::string_view path) { return join_path(".", path); }

std::string join_path(std::string_view directory, std::string_view path) {
  return append_path(path.starts_with('/') ? "/" : directory, path);
}

std::string append_path(std::string_view directory, std::string_view path) {
  const bool absolute = directory.empty() || directory.starts_with('/');
  std::string out;
  out.reserve(directory.size() + path.size() + 1);
  if (absolute) out += '/';
  size_t fixed = out.size();  // the root or the leading `..`, which no `..` removes
  for (std::string_view rest : {directory, path}) {
    while (!rest.empty()) {
      const std::string_view part = rest.substr(0, rest.find('/'));
      rest.remove_prefix(std::min(part.size() + 1, rest.size()));
      if (part.empty() || part == ".") continue;
      if (part == ".." && out.size() > fixed) {
        const size_t slash = out.rfind('/');
        out.resize(slash == std::string::npos ? 0 : std::max(slash, fixed));
      } else if (part != ".." || !absolute) {
        if (!out.empty() && out.back() != '/') out += '/';
        out += part;
        if (part == "..") fixed = out.size();
      }
    }
  }
  if (out.empty()) out = ".";
  return out;
}

std::string relative_path(std::string_view base, std::string_view target) {
  if (base == ".") return std::string(target);
  if (target.starts_with(base) && target.substr(base.size()).starts_with('/'))
    return std::string(target.substr(base.size() + 1));
  return std::filesystem::path(target).lexically_relative(base).string();
}

std::string_view path_basename(std::string_view path) {
  if (path.empty()) return ".";
  while (path.size() > 1 && path.ends_with('/')) path.remove_suffix(1);
  return path == "/" ? path : path.substr(path.rfind('/') + 1);
}

std::string path_dirname(std::string_view path) { return clean_path(path.substr(0, path.rfind('/') + 1)); }

}  // namespace pravo
