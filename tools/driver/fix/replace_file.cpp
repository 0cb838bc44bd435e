#include "tools/driver/fix/replace_file.h"

#include <cerrno>

#include <unistd.h>

#include "runtime/support/file_io.h"

namespace pravo::driver {

std::string obstacle_to_replacing(const std::string& path, std::string_view expected) {
  // A rename would replace a read-only file too.
  if (::access(path.c_str(), W_OK) != 0) return runtime::error_text(errno);
  if (runtime::is_special_file(path)) return "it is not a regular file";
  runtime::FileError error;
  const std::optional<std::string> text = runtime::read_file(path, error);
  if (error.code != 0) return runtime::error_text(error.code);
  return text == expected ? "" : "it has changed since it was read";
}

std::string replace_file(const std::string& path, std::string_view expected, std::string_view text) {
  if (std::string obstacle = obstacle_to_replacing(path, expected); !obstacle.empty()) return obstacle;
  runtime::FileError error;
  return runtime::write_file_atomic(path, text, {}, error) ? "" : runtime::error_text(error.code);
}

}  // namespace pravo::driver
