#include "frontend/files/file_system.h"

#include <cerrno>
#include <cstdlib>
#include <memory>
#include <string_view>
#include <utility>

#include <dirent.h>
#include <sys/stat.h>

#include <llvm/ADT/SmallString.h>
#include <llvm/Support/MemoryBuffer.h>
#include <llvm/Support/Path.h>
#include <llvm/Support/VirtualFileSystem.h>

#include "frontend/files/disk_cache.h"
#include "ir/base/isolation.h"

namespace pravo::load {

namespace {

FileKind kind_of_type(llvm::sys::fs::file_type type) {
  if (type == llvm::sys::fs::file_type::regular_file) return FileKind::Regular;
  return type == llvm::sys::fs::file_type::directory_file ? FileKind::Directory : FileKind::Other;
}

struct CloseDirectory {
  void operator()(DIR* directory) const { closedir(directory); }
};

std::vector<DirectoryEntry> entries_on_disk(const std::string& path, std::error_code& error) {
  std::vector<DirectoryEntry> entries;
  const std::unique_ptr<DIR, CloseDirectory> directory(opendir(path.c_str()));
  while (directory) {
    errno = 0;
    const dirent* entry = readdir(directory.get());
    if (entry == nullptr) break;
    const std::string_view name = entry->d_name;
    if (name == "." || name == "..") continue;
    FileKind kind = FileKind::Other;
    if (entry->d_type == DT_REG) kind = FileKind::Regular;
    if (entry->d_type == DT_DIR) kind = FileKind::Directory;
    entries.push_back({std::string(name), kind});
  }
  error.assign(errno, std::generic_category());
  return entries;
}

}  // namespace

FileKind file_kind(const std::string& path) {
  if (ScopedFileSystem::current() != nullptr) {
    const auto status = ScopedFileSystem::current()->status(path);
    return status ? kind_of_type(status->getType()) : FileKind::Missing;
  }
  if (DiskCache* cache = ScopedDiskCache::current()) return cache->kind(path);
  struct stat info {};
  if (stat(path.c_str(), &info) != 0) return FileKind::Missing;
  if (S_ISREG(info.st_mode)) return FileKind::Regular;
  return S_ISDIR(info.st_mode) ? FileKind::Directory : FileKind::Other;
}

std::optional<std::string> real_path(const std::string& path) {
  if (ScopedFileSystem::current() != nullptr) {
    llvm::SmallString<256> real;
    const std::error_code error = ScopedFileSystem::current()->getRealPath(path, real);
    if (!error) return std::string(real);
    errno = error.value();
    return std::nullopt;
  }
  // After a failure, the disk has the reason.
  if (DiskCache* cache = ScopedDiskCache::current())
    if (std::string known = cache->resolve(path).real; !known.empty()) return known;
  const std::unique_ptr<char, decltype(&std::free)> real(realpath(path.c_str(), nullptr), &std::free);
  if (!real) return std::nullopt;
  return std::string(real.get());
}

std::vector<DirectoryEntry> directory_entries(const std::string& path, std::error_code& error) {
  if (ScopedFileSystem::current() == nullptr) {
    DiskCache* cache = ScopedDiskCache::current();
    return cache != nullptr ? cache->entries(path, error) : entries_on_disk(path, error);
  }
  cancellation_point();
  std::vector<DirectoryEntry> entries;
  for (llvm::vfs::directory_iterator at = ScopedFileSystem::current()->dir_begin(path, error), end; !error && at != end;
       at.increment(error))
    entries.push_back({llvm::sys::path::filename(at->path()).str(), kind_of_type(at->type())});
  return entries;
}

std::optional<std::string> read_scoped_file(const std::string& path) {
  if (ScopedFileSystem::current() == nullptr) return std::nullopt;
  cancellation_point();
  const auto status = ScopedFileSystem::current()->status(path);
  if (!status || !status->isRegularFile() || status->getSize() > kMaxSourceBytes) return std::nullopt;
  // Volatile: a mapped file that another program truncates would fault.
  const auto buffer = ScopedFileSystem::current()->getBufferForFile(path, -1, false, true);
  if (!buffer) return std::nullopt;
  return (*buffer)->getBuffer().str();
}

}  // namespace pravo::load
