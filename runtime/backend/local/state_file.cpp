#include "runtime/backend/local/state_file.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <tuple>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

namespace pravo::runtime {

namespace {

// White space keeps the JSON valid, and no writer of states ends a file with a tab.
constexpr char kWriteMark = '\t';

// Changes with each write.
auto write_stamp(const std::string& path) {
  struct stat info {};
  if (::stat(path.c_str(), &info) != 0 || !S_ISREG(info.st_mode)) info = {};
  return std::tuple(info.st_size, info.st_mtim.tv_sec, info.st_mtim.tv_nsec);
}

// Between any two of these system calls, the file is the old or the new state, followed by marks.
std::expected<void, FileError> write_marked(const std::string& path, std::string contents) {
  const auto fail = [&] {
    const int code = errno;
    return std::unexpected(FileError{code, fmt::format("cannot write `{}`: {}", path, error_text(code))});
  };
  const FileHandle file(::open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
  const off_t old_size = file.valid() ? ::lseek(file.get(), 0, SEEK_END) : -1;
  if (old_size < 0) return fail();
  const auto new_size = static_cast<off_t>(contents.size());
  const off_t marked_size = std::max(old_size, new_size) + 1;
  // The marks also take the space that the new state needs, so a full disk leaves the old one whole.
  if (!write_all(file.get(), std::string(static_cast<size_t>(marked_size - old_size), kWriteMark)) ||
      ::fdatasync(file.get()) != 0) {
    std::unexpected<FileError> failure = fail();
    std::ignore = ::ftruncate(file.get(), old_size);
    return failure;
  }
  contents.resize(static_cast<size_t>(marked_size), kWriteMark);
  if (::lseek(file.get(), 0, SEEK_SET) != 0 || !write_all(file.get(), contents) || ::fdatasync(file.get()) != 0 ||
      ::ftruncate(file.get(), new_size) != 0)
    return fail();
  ::unlink(state_copy_path(path).c_str());
  return {};
}

}  // namespace

std::string state_copy_path(const std::string& path) { return path + ".writing"; }

std::expected<std::string, FileError> read_state_file(const std::string& path) {
  while (true) {
    const auto before = write_stamp(path);
    std::expected<std::string, FileError> text = read_file_or_empty(path);
    if (text && text->ends_with(kWriteMark))
      if (auto copy = read_file(state_copy_path(path))) return copy;
    if (write_stamp(path) == before) return text;
  }
}

std::expected<void, FileError> overwrite_state_file(const std::string& path, std::string contents, mode_t mode) {
  // A directory that takes no new file, as around a mounted state, must do without the copy.
  if (auto copied = write_file_atomic(state_copy_path(path), contents, {.new_mode = mode});
      !copied && !std::ranges::contains(std::array{EACCES, EPERM, EROFS}, copied.error().code))
    return copied;
  std::expected<void, FileError> written = write_marked(path, std::move(contents));
  if (!written) finish_state_write(path);
  return written;
}

void finish_state_write(const std::string& path) {
  std::expected<std::string, FileError> copy = read_file(state_copy_path(path));
  if (!copy) return;
  const std::expected<std::string, FileError> state = read_file_or_empty(path);
  if (state && state->ends_with(kWriteMark))
    std::ignore = write_marked(path, std::move(*copy));
  else if (state)
    ::unlink(state_copy_path(path).c_str());
}

}  // namespace pravo::runtime
