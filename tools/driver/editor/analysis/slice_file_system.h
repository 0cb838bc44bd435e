// Shows a slice to the loader as a configuration of its own. What the slice leaves out is blanked, so every position is
// that of the real file.
#pragma once

#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include <llvm/Support/VirtualFileSystem.h>

#include "tools/driver/editor/analysis/slice.h"

namespace pravo::driver::incremental {

class SliceFileSystem : public llvm::vfs::ProxyFileSystem {
 public:
  // Of the other files in a module's directory, only `listed` are listed; `below` has their text.
  SliceFileSystem(llvm::IntrusiveRefCntPtr<llvm::vfs::FileSystem> below, SymbolGraph& graph, const Slice& slice,
                  const std::vector<std::string>& listed);

  llvm::ErrorOr<llvm::vfs::Status> status(const llvm::Twine& path) override;
  llvm::ErrorOr<std::unique_ptr<llvm::vfs::File>> openFileForRead(const llvm::Twine& path) override;
  llvm::vfs::directory_iterator dir_begin(const llvm::Twine& path, std::error_code& error) override;

  // Null unless the slice has the file.
  const ModuleFile* file(const std::string& loader_path) const;

 private:
  llvm::vfs::InMemoryFileSystem memory_;
  std::set<std::string> directories_;
  std::unordered_map<std::string, const ModuleFile*> files_;
};

}  // namespace pravo::driver::incremental
