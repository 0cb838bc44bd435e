#include "runtime/backend/local/git_ignore.h"

#include <filesystem>

namespace pravo::runtime {

bool ignore_new_state(const std::string& directory, FileError& error) {
  constexpr mode_t kReadable = 0644;
  WriteOptions options;
  options.new_mode = kReadable;
  options.durable = false;
  std::error_code ignored;
  const std::filesystem::path path = std::filesystem::absolute(directory, ignored).lexically_normal();
  if (std::filesystem::exists(path / ".gitignore", ignored)) return true;
  if (!write_file_atomic(path / ".gitignore", "# This state holds secrets in plain text.\n*\n", options, error))
    return false;
  // The backups lie beside the directory, so that they outlive it.
  const std::string outer = path.parent_path() / ".gitignore";
  const std::string pattern = '/' + path.filename().string() + "*.backup";
  std::string text = read_file(outer, error).value_or("");
  if (error.code != 0) return false;
  if (!text.empty() && !text.ends_with('\n')) text += '\n';
  return text.find(pattern) != std::string::npos || write_file_atomic(outer, text + pattern + '\n', options, error);
}

}  // namespace pravo::runtime
