// Remembers what the disk has said about paths, for a run that loads many configurations of one directory tree.
#pragma once

#include <mutex>
#include <string>
#include <system_error>
#include <unordered_map>
#include <vector>

#include "frontend/files/file_system.h"
#include "frontend/files/thread_scope.h"

namespace pravo::load {

// Holds no file contents, and does not notice changes. Thread safe.
class DiskCache {
 public:
  struct Resolved {
    std::string real;      // absolute, without symbolic links, `.` and `..`; empty if there is no such file
    bool is_link = false;  // the last component
  };
  Resolved resolve(const std::string& path);

  FileKind kind(const std::string& path);
  std::vector<DirectoryEntry> entries(const std::string& path, std::error_code& error);

 private:
  template <class T>
  using ByPath = std::unordered_map<std::string, T>;

  template <class T, class Read>
  T remembered(ByPath<T>& known, const std::string& path, Read read);

  struct Listing {
    std::vector<DirectoryEntry> entries;
    std::error_code error;
  };

  std::mutex mutex_;
  ByPath<Resolved> resolved_;
  ByPath<FileKind> kinds_;
  ByPath<Listing> listings_;
};

// While it lives, file_kind(), real_path() and directory_entries() on this thread ask the cache instead of the disk.
// Null is the disk.
using ScopedDiskCache = ThreadScope<DiskCache>;

}  // namespace pravo::load
