#include "runtime/support/file_io.h"

#include <cctype>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <system_error>
#include <utility>
#include <vector>

#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

namespace pravo::runtime {

FileHandle& FileHandle::operator=(FileHandle&& other) noexcept {
  if (this != &other) {
    reset();
    fd_ = other.release();
  }
  return *this;
}

int FileHandle::release() { return std::exchange(fd_, -1); }

void FileHandle::reset() {
  if (fd_ >= 0) ::close(fd_);
  fd_ = -1;
}

std::string error_text(int code) {
  std::string text = std::generic_category().message(code);
  if (text.size() > 1 && std::islower(static_cast<unsigned char>(text[1])))
    text[0] = static_cast<char>(std::tolower(static_cast<unsigned char>(text[0])));
  return text;
}

namespace {

std::unexpected<FileError> errno_failure(std::string_view verb, const std::string& path) {
  const int code = errno;
  return std::unexpected(FileError{code, fmt::format("cannot {} `{}`: {}", verb, path, error_text(code))});
}

// A link may lead to a file that is yet to be made.
std::string follow_links(const std::string& path) {
  if (char* real = ::realpath(path.c_str(), nullptr)) {
    std::string out(real);
    std::free(real);
    return out;
  }
  constexpr int kMostLinks = 40;
  std::string at = path;
  char target[4096];
  for (int links = 0; links < kMostLinks; ++links) {
    const ssize_t length = ::readlink(at.c_str(), target, sizeof target);
    if (length <= 0 || length == sizeof target) return at;
    std::string next(target, static_cast<size_t>(length));
    at = next.starts_with('/') ? next : fmt::format("{}/{}", directory_of(at), next);
  }
  return path;
}

// Opens a file for reading. One that waits for somebody to write into a named pipe can be interrupted.
int open_to_read(const std::string& path) {
  constexpr unsigned kPipeFileSystem = 0x50495045;  // PIPEFS_MAGIC
  struct stat info {};
  struct statfs system {};
  const bool named_pipe = ::stat(path.c_str(), &info) == 0 && S_ISFIFO(info.st_mode) &&
                          ::statfs(path.c_str(), &system) == 0 && system.f_type != kPipeFileSystem;
  const int fd = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | (named_pipe ? O_NONBLOCK : 0));
  if (!named_pipe || fd < 0) return fd;
  pollfd news{fd, POLLIN, 0};
  if (::poll(&news, 1, -1) < 0 || ::fcntl(fd, F_SETFL, 0) != 0) {
    const int code = errno;
    ::close(fd);
    errno = code;
    return -1;
  }
  return fd;
}

// Nobody has a state or a plan of this size; a file that claims it is a mistake, and would only fill the memory.
constexpr uint64_t kMaxFile = uint64_t{1} << 32;
// A device or a pipe may never end.
constexpr uint64_t kMaxStream = uint64_t{64} << 20;

std::expected<void, FileError> write_in_place(const std::string& path, std::string_view contents, mode_t mode) {
  FileHandle fd(::open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, mode));
  if (!fd.valid() || !write_all(fd.get(), contents)) return errno_failure("write", path);
  // A pipe or a device has neither an end to cut nor a disk to reach.
  struct stat info {};
  if (::fstat(fd.get(), &info) == 0 && !S_ISREG(info.st_mode)) return {};
  if (::ftruncate(fd.get(), static_cast<off_t>(contents.size())) != 0 || ::fsync(fd.get()) != 0)
    return errno_failure("write", path);
  return {};
}

}  // namespace

bool write_all(int fd, std::string_view contents) {
  while (!contents.empty()) {
    ssize_t n = ::write(fd, contents.data(), contents.size());
    if (n < 0) {
      if (errno == EINTR) continue;
      if (errno != EAGAIN) return false;
      // Any process that shares a pipe can make it non-blocking, at any time.
      pollfd writable{fd, POLLOUT, 0};
      ::poll(&writable, 1, -1);
      continue;
    }
    contents.remove_prefix(static_cast<size_t>(n));
  }
  return true;
}

bool sync_directory(const std::string& directory) {
  FileHandle fd(::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  return fd.valid() && ::fsync(fd.get()) == 0;
}

std::expected<std::string, FileError> read_file(const std::string& path) {
  FileHandle fd(open_to_read(path));
  if (!fd.valid() && errno == ENOENT)
    return std::unexpected(FileError{ENOENT, fmt::format("file `{}` does not exist", path)});
  struct stat info {};
  if (!fd.valid() || ::fstat(fd.get(), &info) != 0) return errno_failure("read", path);
  const bool regular = S_ISREG(info.st_mode);
  const uint64_t limit = regular ? kMaxFile : kMaxStream;
  auto too_large = [&] {
    return std::unexpected(FileError{EFBIG, fmt::format("cannot read `{}`: it {} larger than {} MiB", path,
                                                        regular ? "is" : "is not a regular file and is", limit >> 20)});
  };
  if (regular && static_cast<uint64_t>(info.st_size) > limit) return too_large();
  std::string out;
  if (regular) out.reserve(static_cast<size_t>(info.st_size) + 1);
  char buffer[1 << 16];
  while (true) {
    ssize_t n = ::read(fd.get(), buffer, sizeof buffer);
    if (n < 0 && errno == EINTR) continue;
    if (n < 0) return errno_failure("read", path);
    if (n == 0) return out;
    if (out.size() + static_cast<size_t>(n) > limit) return too_large();
    out.append(buffer, static_cast<size_t>(n));
  }
}

std::expected<std::string, FileError> read_file_or_empty(const std::string& path) {
  std::expected<std::string, FileError> text = read_file(path);
  if (!text && text.error().is_missing()) return std::string();
  return text;
}

std::expected<void, FileError> write_file_atomic(const std::string& path, std::string_view contents,
                                                 const WriteOptions& options) {
  return stream_file_atomic(
      path, [&](TextSink sink) { sink(contents); }, options);
}

std::expected<void, FileError> stream_file_atomic(const std::string& path, TextSource contents,
                                                  const WriteOptions& options) {
  struct stat old {};
  // /dev/fd/N of a pipe or of a file without a name is a link whose text is no path.
  const bool is_unnamed = ::stat(path.c_str(), &old) == 0 && (old.st_nlink == 0 || S_ISFIFO(old.st_mode));
  if (is_unnamed && (path.starts_with("/dev/") || path.starts_with("/proc/")))
    return write_in_place(path, whole_text(contents), options.new_mode);
  std::string target = follow_links(path);
  bool exists = ::stat(target.c_str(), &old) == 0;
  mode_t mode = exists ? old.st_mode & 07777 : options.new_mode;
  // Whoever names a pipe or a device wants it written to, not replaced.
  if (exists && !S_ISREG(old.st_mode)) return write_in_place(target, whole_text(contents), mode);

  std::string name = fmt::format("{}/.{}.new-XXXXXX", directory_of(target), base_name_of(target));
  FileHandle fd(::mkostemp(name.data(), O_CLOEXEC));
  if (!fd.valid()) {
    // A file in a directory that takes no other can only be written over.
    if (exists && (errno == EACCES || errno == EPERM || errno == EROFS))
      return write_in_place(target, whole_text(contents), mode);
    return errno_failure("create a temporary file next to", target);
  }
  auto discard = [&](std::string_view verb) {
    std::unexpected<FileError> failure = errno_failure(verb, target);
    ::unlink(name.c_str());
    return failure;
  };
  // Another user's file stays theirs where we may give it away; it is no fault where we may not.
  if (exists && (old.st_uid != ::geteuid() || old.st_gid != ::getegid()) &&
      ::fchown(fd.get(), old.st_uid, old.st_gid) != 0)
    errno = 0;
  if (::fchmod(fd.get(), mode) != 0) return discard("set the mode of");
  int refused = 0;
  contents([&](std::string_view part) {
    if (refused == 0 && !write_all(fd.get(), part)) refused = errno;
  });
  errno = refused;
  if (refused != 0) return discard("write");
  if (options.durable && ::fsync(fd.get()) != 0) return discard("write");
  if (options.prepare != nullptr && !options.prepare(fd.get())) return discard("set the mode of");
  if (::rename(name.c_str(), target.c_str()) != 0) {
    if (errno != EBUSY) return discard("replace");
    // The copy beside it is whole, should this be cut off half way.
    auto written =
        read_file(name).and_then([&](const std::string& text) { return write_in_place(target, text, mode); });
    ::unlink(name.c_str());
    return written;
  }
  if (options.durable) sync_directory(directory_of(target));
  return {};
}

void remove_unfinished(const std::string& path) {
  namespace fs = std::filesystem;
  const std::string prefix = fmt::format(".{}.new-", base_name_of(path));
  std::error_code error;
  std::vector<fs::path> found;
  for (const fs::directory_entry& entry : fs::directory_iterator(directory_of(path), error)) {
    std::string name = entry.path().filename();
    if (name.starts_with(prefix) && name.size() == prefix.size() + 6) found.push_back(entry.path());
  }
  for (const fs::path& name : found) fs::remove(name, error);
}

bool is_special_file(const std::string& path) {
  struct stat info {};
  return ::stat(path.c_str(), &info) == 0 && !S_ISREG(info.st_mode) && !S_ISDIR(info.st_mode);
}

std::string directory_of(const std::string& path) {
  size_t slash = path.rfind('/');
  if (slash == std::string::npos) return ".";
  return slash == 0 ? "/" : path.substr(0, slash);
}

std::string base_name_of(const std::string& path) {
  size_t slash = path.rfind('/');
  return slash == std::string::npos ? path : path.substr(slash + 1);
}

}  // namespace pravo::runtime
