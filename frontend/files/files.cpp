#include "frontend/files/files.h"

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <filesystem>
#include <system_error>
#include <thread>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "frontend/files/file_system.h"
#include "ir/base/isolation.h"
#include "ir/base/side_by_side.h"

namespace pravo::load {

namespace {

constexpr off_t kMaxFileBytes = kMaxSourceBytes;
// A pipe or a device may never end.
constexpr size_t kMaxStreamBytes = size_t{64} << 20;

// Why a file cannot be opened. That one is missing says nothing to who sees its name in the directory.
std::string open_error(const std::string& path, int error) {
  std::error_code ignored;
  if (error == ENOENT && std::filesystem::is_symlink(path, ignored)) {
    std::string target = std::filesystem::read_symlink(path, ignored).string();
    if (!target.empty()) return "it is a symbolic link to `" + target + "`, which does not exist";
  }
  return system_error(error);
}

class FileDescriptor {
 public:
  explicit FileDescriptor(int fd) : fd_(fd) {}
  FileDescriptor(const FileDescriptor&) = delete;
  FileDescriptor& operator=(const FileDescriptor&) = delete;
  ~FileDescriptor() {
    if (fd_ >= 0) close(fd_);
  }
  int get() const { return fd_; }

 private:
  int fd_;
};

}  // namespace

std::string system_error(int error) {
  std::string text = std::generic_category().message(error);
  if (text.size() > 1 && text[0] >= 'A' && text[0] <= 'Z' && !(text[1] >= 'A' && text[1] <= 'Z'))
    text[0] = static_cast<char>(text[0] - 'A' + 'a');
  return text;
}

FileText read_file(const std::string& path) {
  if (std::optional<std::string> text = read_scoped_file(path)) return {std::move(*text), {}};
  FileText result;
  // Opening a named pipe must not wait for its other end.
  FileDescriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK));
  if (file.get() < 0) {
    result.error = open_error(path, errno);
    return result;
  }
  struct stat info {};
  if (fstat(file.get(), &info) != 0) {
    result.error = system_error(errno);
    return result;
  }
  if (S_ISDIR(info.st_mode)) {
    result.error = system_error(EISDIR);
    return result;
  }
  // A pipe is how a shell hands over the output of a command: <(command).
  bool stream = S_ISFIFO(info.st_mode) || S_ISCHR(info.st_mode);
  if (!stream && !S_ISREG(info.st_mode)) {
    result.error = "it is not a regular file";
    return result;
  }
  if (info.st_size > kMaxFileBytes) {
    result.error = "it is larger than 1 GiB";
    return result;
  }
  if (stream) fcntl(file.get(), F_SETFL, 0);
  constexpr size_t kChunk = 64 * 1024;
  size_t expected = static_cast<size_t>(info.st_size);
  result.text.resize(expected > 0 ? expected + 1 : kChunk);
  size_t size = 0;
  while (true) {
    ssize_t got = read(file.get(), result.text.data() + size, result.text.size() - size);
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) {
      result.error = system_error(errno);
      result.text.clear();
      return result;
    }
    if (got == 0) break;
    size += static_cast<size_t>(got);
    if (size > (stream ? kMaxStreamBytes : static_cast<size_t>(kMaxFileBytes))) {
      result.error = stream ? "it is not a regular file and is larger than 64 MiB" : "it is larger than 1 GiB";
      result.text.clear();
      return result;
    }
    // Less than asked for is the end of a regular file.
    if (!stream && size < result.text.size()) break;
    if (size == result.text.size()) result.text.resize(size * 2);
  }
  result.text.resize(size);
  return result;
}

FileText read_regular_file(const std::string& path) {
  if (ScopedFileSystem::current() != nullptr) return read_file(path);
  // One that fits is read at once, and less than was asked for is its end.
  constexpr size_t kSmall = 16 * 1024;
  char buffer[kSmall];
  FileText result;
  FileDescriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK));
  ssize_t got = -1;
  if (file.get() >= 0) {
    do {
      got = read(file.get(), buffer, kSmall);
    } while (got < 0 && errno == EINTR);
  }
  if (got < 0)
    result.error = file.get() < 0 ? open_error(path, errno) : system_error(errno);
  else if (static_cast<size_t>(got) < kSmall)
    result.text.assign(buffer, static_cast<size_t>(got));
  else
    return read_file(path);
  return result;
}

void parallel_for(size_t count, unsigned threads, llvm::function_ref<void(size_t)> f) {
  if (threads == 0) threads = std::max(1u, std::thread::hardware_concurrency());
  // A thread costs more than a few small files.
  size_t workers = std::min<size_t>(threads, (count + 3) / 4);
  if (workers <= 1 || is_isolated() || ScopedFileSystem::current() != nullptr) {
    for (size_t i = 0; i < count; ++i) {
      cancellation_point();
      f(i);
    }
    return;
  }
  std::atomic<size_t> next{0};
  auto work = [&] {
    for (size_t i = next.fetch_add(1); i < count; i = next.fetch_add(1)) f(i);
  };
  std::vector<std::thread> pool;
  pool.reserve(workers - 1);
  for (size_t i = 1; i < workers; ++i) pool.push_back(start_beside(work));
  work();
  for (std::thread& thread : pool) thread.join();
}

std::string follow_links(const std::string& base, std::string_view path) {
  constexpr int kMaxLinks = 255;
  std::string done = path.starts_with('/') ? "/" : ".";
  std::string rest(path);
  for (int links = 0; !rest.empty();) {
    const size_t end = std::min(rest.find('/'), rest.size());
    std::string next = join_path(done, rest.substr(0, end));
    rest.erase(0, end + 1);
    std::error_code no_link;
    const std::filesystem::path target = std::filesystem::read_symlink(join_path(base, next), no_link);
    if (no_link) {
      done = std::move(next);
      continue;
    }
    if (++links > kMaxLinks) return std::string(path);
    if (target.is_absolute()) done = "/";
    rest.insert(0, target.native() + '/');
  }
  return done;
}

}  // namespace pravo::load
