// The lock of Terraform's local backend, so that the two programs exclude each other: a POSIX lock on the state file,
// and
// `.NAME.lock.info` beside it, which names the holder.
#pragma once

#include <string>
#include <utility>

#include "runtime/backend/backend.h"
#include "runtime/backend/lockable_file.h"

namespace pravo::runtime {

class LocalLock final : public StateLock {
 public:
  explicit LocalLock(std::string path) : path_(std::move(path)) {}
  ~LocalLock() override { release(); }
  LocalLock(const LocalLock&) = delete;
  LocalLock& operator=(const LocalLock&) = delete;

  Attempt try_acquire(const LockInfo& info) override;
  void release() override;
  std::optional<LockInfo> holder() const override;

  bool is_held() const { return file_.valid(); }
  std::string info_path() const;

 private:
  LockInfo read_info() const;

  std::string path_;
  LockableFile file_;
  bool created_ = false;  // locking created an empty file
};

// A new workspace has no directory yet. If it cannot be created, the next operation on the file reports why.
void create_parent_directories(const std::string& path);

}  // namespace pravo::runtime
