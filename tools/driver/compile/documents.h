// The text of open documents, and a file system that shows it in place of the files on disk.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>

#include <llvm/Config/llvm-config.h>
#include <llvm/Support/VirtualFileSystem.h>

#if LLVM_VERSION_MAJOR < 19
#define PRAVO_CONST_BEFORE_LLVM_19 const
#else
#define PRAVO_CONST_BEFORE_LLVM_19
#endif

namespace pravo::driver {

using SharedText = std::shared_ptr<const std::string>;

// By resolved path, so that every symbolic link to a file sees the editor's text.
using DocumentTexts = std::map<std::string, SharedText>;

// Resolves the symbolic links of the longest prefix that exists.
std::string resolved_path(const std::string& path);

std::string parent_directory(std::string_view path);
bool is_at_or_below(std::string_view path, std::string_view directory);

// Everything that was asked of a file system, by resolved path, whether it existed or not.
struct FileAccesses {
  std::set<std::string> files;
  std::set<std::string> listed;
  std::set<std::string> missing;  // a document may create a directory

  bool may_depend_on(const std::string& path) const;
};

// Remembers how paths resolve, so it must not outlive one analysis.
class DocumentFileSystem : public llvm::vfs::ProxyFileSystem {
 public:
  explicit DocumentFileSystem(const DocumentTexts& documents);

  llvm::ErrorOr<llvm::vfs::Status> status(const llvm::Twine& path) override;
  llvm::ErrorOr<std::unique_ptr<llvm::vfs::File>> openFileForRead(const llvm::Twine& path) override;
  llvm::vfs::directory_iterator dir_begin(const llvm::Twine& path, std::error_code& error) override;
  std::error_code getRealPath(const llvm::Twine& path,
                              llvm::SmallVectorImpl<char>& out) PRAVO_CONST_BEFORE_LLVM_19 override;

  const std::string& resolve(const std::string& path);
  const FileAccesses& accesses() const { return accesses_; }

 private:
  DocumentTexts documents_;  // owns the bytes that the overlay refers to
  std::unordered_map<std::string, std::string> resolved_;
  mutable FileAccesses accesses_;
};

}  // namespace pravo::driver
