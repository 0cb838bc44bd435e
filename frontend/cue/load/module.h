// The files of a CUE module on disk: which directories an import path stands for, and which package each file is in.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "frontend/cue/syntax/syntax.h"
#include "ir/base/environment.h"
#include "ir/diagnostics/diagnostics.h"

namespace pravo::cue {

// Whether the first element has no dot.
bool is_library_path(std::string_view path);
bool is_pravo_path(std::string_view path);
// Why the text is not an import path; empty if it is one.
std::string_view import_path_fault(std::string_view path);

// Without `.`, `..` and a final slash.
std::filesystem::path absolute_path(const Environment& environment, std::string_view path);

class Module {
 public:
  using Path = std::filesystem::path;

  // The module that contains `directory`, which is absolute. Sources are named relative to it.
  Module(Path directory, SourceManager& sources, Diagnostics& diags);

  // Whether there is a `cue.mod` in the directory or above it.
  bool exists() const { return !root_.empty(); }
  // Without the major version; empty if the module has none.
  const std::string& path() const { return path_; }
  const std::vector<FileId>& files_read() const { return files_read_; }

  const Path& root() const { return root_; }
  // Of a file that was read.
  Path path_of(FileId file) const { return (directory_ / sources_.name(file)).lexically_normal(); }

  std::optional<FileId> read(const Path& file);
  // The headers of the directory's files that can be part of a package, in order of name.
  const std::vector<File>& headers(const Path& directory);

  // The import path of a directory; empty outside a module with a path.
  std::string import_path(const Path& directory) const;
  // The directory of a package of this module, if it exists.
  std::optional<Path> own_directory(std::string_view import_path) const;
  // Those of cue.mod/gen, cue.mod/pkg and cue.mod/usr that have the package. Their files are merged.
  std::vector<Path> vendored_directories(std::string_view import_path) const;
  // From the module's root down to `directory`: files of the same package in these belong to it.
  std::vector<Path> with_ancestors(const Path& directory) const;

 private:
  void read_manifest();

  Path directory_;
  Path root_;
  std::string path_;
  std::string major_version_ = "v0";
  SourceManager& sources_;
  Diagnostics& diags_;
  std::map<Path, std::vector<File>> headers_;
  std::vector<FileId> files_read_;
};

}  // namespace pravo::cue
