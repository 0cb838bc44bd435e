#include "tools/driver/fix/replace_file.h"

#include <cerrno>

#include <unistd.h>

#include "runtime/support/file_io.h"

namespace pravo::driver {

std::string obstacle_to_replacing(const std::string& path, std::string_view expected) {
  // A rename would replace a read-only file too.
  if (::access(path.c_str(), W_OK) != 0) return runtime::error_text(errno);
  if (runtime::is_special_file(path)) return "it is not a regular file";
  const auto text = runtime::read_file(path);
  if (!text && !text.error().is_missing()) return runtime::error_text(text.error().code);
  return text == expected ? "" : "it has changed since it was read";
}

std::string replace_file(const std::string& path, std::string_view expected, std::string_view text) {
  if (std::string obstacle = obstacle_to_replacing(path, expected); !obstacle.empty()) return obstacle;
  const auto written = runtime::write_file_atomic(path, text);
  return written ? "" : runtime::error_text(written.error().code);
}

}  // namespace pravo::driver
