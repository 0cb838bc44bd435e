#include "runtime/backend/lockable_file.h"

#include <utility>

#include <fcntl.h>

namespace pravo::runtime {

namespace {

bool set_file_lock(int fd, short type) {
  struct flock lock {};
  lock.l_type = type;
  lock.l_whence = SEEK_SET;
  return ::fcntl(fd, F_OFD_SETLK, &lock) == 0;
}

}  // namespace

LockableFile& LockableFile::operator=(LockableFile&& other) noexcept {
  if (this != &other) {
    reset();
    file_ = std::move(other.file_);
  }
  return *this;
}

bool LockableFile::try_lock(LockMode mode) {
  return set_file_lock(file_.get(), mode == LockMode::Shared ? F_RDLCK : F_WRLCK);
}

void LockableFile::reset() {
  // Closing is not enough: a child that another thread is starting has a copy of the descriptor, which keeps the lock.
  if (valid()) set_file_lock(file_.get(), F_UNLCK);
  file_.reset();
}

}  // namespace pravo::runtime
