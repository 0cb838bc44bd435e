// Chooses the directory for this machine's journals of a remote state. The checkout may be read-only.
#pragma once

#include <expected>
#include <string>
#include <vector>

#include "ir/base/environment.h"
#include "runtime/backend/remote/client.h"
#include "runtime/support/file_io.h"

namespace pravo::remote {

// The user's private directories that can replace the data directory, by preference. They need not exist.
std::vector<std::string> spare_directories(const Environment& environment);

class JournalDirectory {
 public:
  // A directory in which an earlier run has left records is preferred to a writable one, so that none is ignored.
  JournalDirectory(Client& state, const std::string& data_directory, const std::vector<std::string>& spares);

  const std::string& path() const { return path_; }
  bool is_spare() const { return !spare_.empty(); }
  std::expected<void, runtime::FileError> create() const;

 private:
  std::string path_;
  std::string spare_;  // the one that contains `path_`
};

}  // namespace pravo::remote
