#include "frontend/files/disk_cache.h"

#include <string_view>
#include <utility>

#include <sys/stat.h>

#include "frontend/files/files.h"

namespace pravo::load {

template <class T, class Read>
T DiskCache::remembered(ByPath<T>& known, const std::string& path, Read read) {
  // A root is named both with and without `./`.
  if (path.size() > 2 && path.starts_with("./") && path[2] != '/') return remembered(known, path.substr(2), read);
  {
    const std::lock_guard lock(mutex_);
    if (const auto found = known.find(path); found != known.end()) return found->second;
  }
  const ScopedDiskCache uncached(nullptr);
  T result = read(path);
  const std::lock_guard lock(mutex_);
  known.emplace(path, result);
  return result;
}

DiskCache::Resolved DiskCache::resolve(const std::string& path) {
  return remembered(resolved_, path, [&](const std::string& file) -> Resolved {
    struct stat info {};
    if (lstat(file.c_str(), &info) != 0) return {};
    const bool is_link = S_ISLNK(info.st_mode);
    const size_t slash = file.rfind('/');
    const std::string_view name = std::string_view(file).substr(slash + 1);
    if (is_link || slash == 0 || name.empty() || name == "." || name == "..")
      return {real_path(file).value_or(""), is_link};
    const std::string parent = resolve(slash == std::string::npos ? "." : file.substr(0, slash)).real;
    return {parent.empty() ? parent : join_path(parent, name), false};
  });
}

FileKind DiskCache::kind(const std::string& path) { return remembered(kinds_, path, file_kind); }

std::vector<DirectoryEntry> DiskCache::entries(const std::string& path, std::error_code& error) {
  Listing listing = remembered(listings_, path, [](const std::string& directory) {
    Listing read;
    read.entries = directory_entries(directory, read.error);
    return read;
  });
  error = listing.error;
  return std::move(listing.entries);
}

}  // namespace pravo::load
