#include "runtime/backend/local/git_ignore.h"

#include <filesystem>

namespace pravo::runtime {

std::expected<void, FileError> ignore_new_state(const std::string& directory) {
  constexpr mode_t kReadable = 0644;
  WriteOptions options;
  options.new_mode = kReadable;
  options.durable = false;
  std::error_code ignored;
  const std::filesystem::path path = std::filesystem::absolute(directory, ignored).lexically_normal();
  if (std::filesystem::exists(path / ".gitignore", ignored)) return {};
  if (auto written = write_file_atomic(path / ".gitignore", "# This state holds secrets in plain text.\n*\n", options);
      !written)
    return written;
  // The backups lie beside the directory, so that they outlive it.
  const std::string outer = path.parent_path() / ".gitignore";
  const std::string pattern = '/' + path.filename().string() + "*.backup";
  return read_file_or_empty(outer).and_then([&](std::string text) -> std::expected<void, FileError> {
    if (text.contains(pattern)) return {};
    if (!text.empty() && !text.ends_with('\n')) text += '\n';
    return write_file_atomic(outer, text + pattern + '\n', options);
  });
}

}  // namespace pravo::runtime
