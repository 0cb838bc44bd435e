#include "tools/driver/compile/work_tree.h"

#include <fnmatch.h>

#include <optional>

#include <llvm/ADT/StringExtras.h>

#include "frontend/terraform/load/file_system.h"
#include "frontend/terraform/load/files.h"

namespace pravo::driver {

namespace {

// `path` starts at the directory of the `.gitignore`. A pattern may also name a directory above the file.
bool matches_ignore_pattern(llvm::StringRef pattern, std::filesystem::path path) {
  pattern.consume_front("**/");
  pattern.consume_back("/");
  const bool is_anchored = pattern.contains('/');
  pattern.consume_front("/");
  for (; !path.empty(); path = path.parent_path())
    if (fnmatch(pattern.str().c_str(), (is_anchored ? path : path.filename()).c_str(), 0) == 0) return true;
  return false;
}

}  // namespace

// `.git` is a file in a linked work tree or a submodule.
bool is_work_tree_top(const std::string& directory) {
  return load::file_kind(join_path(directory, ".git")) != load::FileKind::Missing;
}

std::string work_tree_top(std::string directory) {
  if (!directory.starts_with('/')) return {};
  for (; !is_work_tree_top(directory); directory = path_dirname(directory))
    if (directory == "/") return {};
  return directory;
}

// The nearest `.gitignore` and its last line that matches decide, as in Git. Running Git would run the repository's
// own configuration.
bool is_ignored_by_git(const std::filesystem::path& file) {
  for (std::filesystem::path directory = file.parent_path(); directory.has_relative_path();
       directory = directory.parent_path()) {
    const std::string rules = directory / ".gitignore";
    const std::string text = load::file_kind(rules) == load::FileKind::Regular ? load::read_file(rules).text : "";
    std::optional<bool> ignored;
    for (llvm::StringRef line : llvm::split(text, '\n')) {
      line = line.trim();
      const bool is_exception = line.consume_front("!");
      if (!line.empty() && !std::string_view(line).starts_with('#') &&
          matches_ignore_pattern(line, file.lexically_relative(directory)))
        ignored = !is_exception;
    }
    if (ignored) return *ignored;
    if (load::file_kind(directory / ".git") != load::FileKind::Missing) break;
  }
  return false;
}

}  // namespace pravo::driver
