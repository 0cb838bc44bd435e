// An open file and its advisory lock, for states and journals.
#pragma once

#include <cstdint>

#include "runtime/support/file_io.h"

namespace pravo::runtime {

enum class LockMode : uint8_t { Shared, Exclusive };

// The lock conflicts with Terraform's POSIX locks. Unlike those it belongs to the open file description, so it also
// excludes other runs in this process, and closing another descriptor of the file does not drop it.
class LockableFile {
 public:
  LockableFile() = default;
  explicit LockableFile(int fd) : file_(fd) {}
  LockableFile(LockableFile&&) noexcept = default;
  LockableFile& operator=(LockableFile&& other) noexcept;
  LockableFile(const LockableFile&) = delete;
  LockableFile& operator=(const LockableFile&) = delete;
  ~LockableFile() { reset(); }

  bool valid() const { return file_.valid(); }
  int get() const { return file_.get(); }
  // Locks the whole file without waiting. Sets errno if it fails.
  bool try_lock(LockMode mode);
  // Unlocks and closes the file.
  void reset();

 private:
  FileHandle file_;
};

}  // namespace pravo::runtime
