#include "tools/driver/compile/documents.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include <llvm/Support/MemoryBuffer.h>

namespace pravo::driver {

namespace {

llvm::IntrusiveRefCntPtr<llvm::vfs::FileSystem> overlay_of(const DocumentTexts& documents) {
  auto overlay = llvm::makeIntrusiveRefCnt<llvm::vfs::OverlayFileSystem>(llvm::vfs::getRealFileSystem());
  auto memory = llvm::makeIntrusiveRefCnt<llvm::vfs::InMemoryFileSystem>();
  overlay->pushOverlay(memory);
  for (const auto& [path, text] : documents) memory->addFile(path, 0, llvm::MemoryBuffer::getMemBuffer(*text, path));
  return overlay;
}

}  // namespace

std::string resolved_path(const std::string& path) {
  std::error_code error;
  std::string resolved = std::filesystem::weakly_canonical(path, error).string();
  if (error) return path;
  if (resolved.size() > 1 && resolved.ends_with('/')) resolved.pop_back();
  return resolved;
}

std::string parent_directory(std::string_view path) {
  const size_t slash = path.rfind('/');
  return slash == std::string_view::npos ? "." : std::string(path.substr(0, std::max<size_t>(slash, 1)));
}

bool is_at_or_below(std::string_view path, std::string_view directory) {
  return path.starts_with(directory) &&
         (path.size() == directory.size() || directory == "/" || path[directory.size()] == '/');
}

bool FileAccesses::may_depend_on(const std::string& path) const {
  return files.contains(path) || listed.contains(parent_directory(path)) ||
         std::ranges::any_of(missing, [&](const std::string& directory) { return is_at_or_below(path, directory); });
}

DocumentFileSystem::DocumentFileSystem(const DocumentTexts& documents)
    : ProxyFileSystem(overlay_of(documents)), documents_(documents) {}

const std::string& DocumentFileSystem::resolve(const std::string& path) {
  if (const auto known = resolved_.find(path); known != resolved_.end()) return known->second;
  // The files of a directory share the work of resolving it.
  const std::string name = path.substr(path.rfind('/') + 1);
  std::error_code ignored;
  const bool plain = path.starts_with('/') && !name.empty() && name != "." && name != ".." &&
                     !std::filesystem::is_symlink(path, ignored);
  if (!plain) return resolved_[path] = resolved_path(path);
  const std::string& parent = resolve(parent_directory(path));
  return resolved_[path] = parent + (parent == "/" ? "" : "/") + name;
}

llvm::ErrorOr<llvm::vfs::Status> DocumentFileSystem::status(const llvm::Twine& path) {
  const std::string& resolved = *accesses_.files.insert(resolve(path.str())).first;
  llvm::ErrorOr<llvm::vfs::Status> found = ProxyFileSystem::status(resolved);
  if (!found) accesses_.missing.insert(resolved);
  return found;
}

std::error_code DocumentFileSystem::getRealPath(const llvm::Twine& path,
                                                llvm::SmallVectorImpl<char>& out) PRAVO_CONST_BEFORE_LLVM_19 {
  const std::string resolved = resolved_path(path.str());
  const std::error_code error = ProxyFileSystem::getRealPath(resolved, out);
  if (error) accesses_.missing.insert(resolved);
  return error;
}

llvm::ErrorOr<std::unique_ptr<llvm::vfs::File>> DocumentFileSystem::openFileForRead(const llvm::Twine& path) {
  return ProxyFileSystem::openFileForRead(*accesses_.files.insert(resolve(path.str())).first);
}

llvm::vfs::directory_iterator DocumentFileSystem::dir_begin(const llvm::Twine& path, std::error_code& error) {
  const std::string& directory = *accesses_.listed.insert(resolve(path.str())).first;
  llvm::vfs::directory_iterator first = ProxyFileSystem::dir_begin(directory, error);
  // The overlay of LLVM 14 reports an empty directory as missing.
  if (error == std::errc::no_such_file_or_directory && status(directory)) error.clear();
  return first;
}

}  // namespace pravo::driver
