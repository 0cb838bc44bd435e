#include "runtime/backend/local/state_file.h"

#include <algorithm>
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
bool write_marked(const std::string& path, std::string contents, FileError& error) {
  const auto fail = [&] {
    const int code = errno;
    error = {code, fmt::format("cannot write `{}`: {}", path, error_text(code))};
    return false;
  };
  const FileHandle file(::open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
  const off_t old_size = file.valid() ? ::lseek(file.get(), 0, SEEK_END) : -1;
  if (old_size < 0) return fail();
  const auto new_size = static_cast<off_t>(contents.size());
  const off_t marked_size = std::max(old_size, new_size) + 1;
  // The marks also take the space that the new state needs, so a full disk leaves the old one whole.
  if (!write_all(file.get(), std::string(static_cast<size_t>(marked_size - old_size), kWriteMark)) ||
      ::fdatasync(file.get()) != 0) {
    fail();
    std::ignore = ::ftruncate(file.get(), old_size);
    return false;
  }
  contents.resize(static_cast<size_t>(marked_size), kWriteMark);
  if (::lseek(file.get(), 0, SEEK_SET) != 0 || !write_all(file.get(), contents) || ::fdatasync(file.get()) != 0 ||
      ::ftruncate(file.get(), new_size) != 0)
    return fail();
  ::unlink(state_copy_path(path).c_str());
  return true;
}

}  // namespace

std::string state_copy_path(const std::string& path) { return path + ".writing"; }

std::optional<std::string> read_state_file(const std::string& path, FileError& error) {
  while (true) {
    const auto before = write_stamp(path);
    std::optional<std::string> text = read_file(path, error);
    if (FileError ignored; text && text->ends_with(kWriteMark))
      if (std::optional<std::string> copy = read_file(state_copy_path(path), ignored)) return copy;
    if (write_stamp(path) == before) return text;
  }
}

bool overwrite_state_file(const std::string& path, std::string contents, mode_t mode, FileError& error) {
  // A directory that takes no new file, as around a mounted state, must do without the copy.
  if (!write_file_atomic(state_copy_path(path), contents, {.new_mode = mode}, error) && error.code != EACCES &&
      error.code != EPERM && error.code != EROFS)
    return false;
  error = {};
  if (write_marked(path, std::move(contents), error)) return true;
  finish_state_write(path);
  return false;
}

void finish_state_write(const std::string& path) {
  FileError error;
  std::optional<std::string> copy = read_file(state_copy_path(path), error);
  if (!copy) return;
  if (read_file(path, error).value_or("").ends_with(kWriteMark))
    write_marked(path, std::move(*copy), error);
  else if (error.code == 0)
    ::unlink(state_copy_path(path).c_str());
}

}  // namespace pravo::runtime
