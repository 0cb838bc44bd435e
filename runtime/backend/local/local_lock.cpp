#include "runtime/backend/local/local_lock.h"

#include <filesystem>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include "runtime/backend/lock_info.h"

namespace pravo::runtime {

namespace {

LockableFile open_or_create(const std::string& path, bool& created) {
  LockableFile file(::open(path.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
  created = file.valid();
  if (!created && errno == EEXIST) file = LockableFile(::open(path.c_str(), O_RDWR | O_CLOEXEC));
  // A dangling symbolic link exists, but its target does not.
  if (!file.valid() && errno == ENOENT) {
    file = LockableFile(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
    created = file.valid();
  }
  return file;
}

bool is_file_at(int fd, const std::string& path) {
  struct stat open {};
  struct stat named {};
  return ::fstat(fd, &open) == 0 && ::stat(path.c_str(), &named) == 0 && open.st_ino == named.st_ino &&
         open.st_dev == named.st_dev;
}

}  // namespace

void create_parent_directories(const std::string& path) {
  std::error_code ignored;
  std::filesystem::create_directories(directory_of(path), ignored);
}

std::string LocalLock::info_path() const {
  return fmt::format("{}/.{}.lock.info", directory_of(path_), base_name_of(path_));
}

LockInfo LocalLock::read_info() const { return parse_lock_info(read_file(info_path()).value_or("")); }

StateLock::Attempt LocalLock::try_acquire(const LockInfo& info) {
  PRAVOC_CHECK(!file_.valid());
  Attempt attempt;
  // No other run can change the contents of a pipe, and opening it would make this run wait for itself.
  struct stat status {};
  attempt.acquired = ::stat(path_.c_str(), &status) == 0 && S_ISFIFO(status.st_mode);
  if (attempt.acquired) return attempt;
  create_parent_directories(path_);
  bool created = false;
  LockableFile file = open_or_create(path_, created);
  if (!file.valid()) {
    attempt.error = {errno, fmt::format("cannot open `{}`: {}", path_, error_text(errno))};
    return attempt;
  }
  const bool locked = file.try_lock(LockMode::Exclusive);
  // The previous holder may have replaced the file meanwhile; then this lock guards nothing.
  if (locked && !is_file_at(file.get(), path_)) return attempt;
  attempt.other = read_info();
  if (!locked) return attempt;
  attempt.error = write_file_atomic(info_path(), format_lock_info(info, path_), {.durable = false}).error_or({});
  if (attempt.error.code != 0) return attempt;
  file_ = std::move(file);
  created_ = created;
  attempt.acquired = true;
  return attempt;
}

std::optional<LockInfo> LocalLock::holder() const {
  const FileHandle file(::open(path_.c_str(), O_RDWR | O_CLOEXEC));
  struct flock lock {};
  lock.l_type = F_WRLCK;
  lock.l_whence = SEEK_SET;
  if (!file.valid() || ::fcntl(file.get(), F_OFD_GETLK, &lock) != 0 || lock.l_type == F_UNLCK) return std::nullopt;
  return read_info();
}

void LocalLock::release() {
  if (!file_.valid()) return;
  ::unlink(info_path().c_str());
  struct stat status {};
  std::error_code error;
  // A Terraform that waits for the lock has the file open. It must fail, or it would record its objects in no state.
  if (created_ && is_file_at(file_.get(), path_) && ::fstat(file_.get(), &status) == 0 && status.st_size == 0)
    std::filesystem::remove(std::filesystem::canonical(path_, error), error);
  if (::fstat(file_.get(), &status) == 0 && status.st_nlink == 0) write_all(file_.get(), "removed");
  file_.reset();
}

}  // namespace pravo::runtime
