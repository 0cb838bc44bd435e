// Where both front ends read source files: the disk, unless the language server has put the editor's text over it
// (docs/decisions/language-server-overlays.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <system_error>
#include <vector>

#include "frontend/files/thread_scope.h"

namespace llvm::vfs {
class FileSystem;
}  // namespace llvm::vfs

namespace pravo::load {

// Locations are 32-bit offsets, and a source file beyond this is a mistake.
constexpr uint32_t kMaxSourceBytes = uint32_t{1} << 30;

// While it lives, the functions here and in files.h read `files` on this thread. Null is the disk.
using ScopedFileSystem = ThreadScope<llvm::vfs::FileSystem>;

enum class FileKind : uint8_t { Missing, Regular, Directory, Other };

// Follows symbolic links.
FileKind file_kind(const std::string& path);

// The path without symbolic links, or nothing with errno set.
std::optional<std::string> real_path(const std::string& path);

struct DirectoryEntry {
  std::string name;
  FileKind kind;  // Other also for a symbolic link
};
// In no particular order.
std::vector<DirectoryEntry> directory_entries(const std::string& path, std::error_code& error);

// The text of a regular file of the scoped file system. Nothing if there is no such file system, or it cannot read the
// file; the disk then has the reason.
std::optional<std::string> read_scoped_file(const std::string& path);

}  // namespace pravo::load
