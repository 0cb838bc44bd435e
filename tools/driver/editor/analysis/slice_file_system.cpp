#include "tools/driver/editor/analysis/slice_file_system.h"

#include <algorithm>
#include <utility>

#include <llvm/Support/MemoryBuffer.h>

namespace pravo::driver::incremental {

namespace {

std::string sliced_text(const ModuleFile& file, const Slice& slice) {
  const Outline& outline = *file.outline;
  std::string text(outline.text());
  if (outline.has_syntax_errors) return text;
  const auto blank = [&](Span range) {
    std::replace_if(
        text.begin() + range.begin, text.begin() + range.end, [](char c) { return c != '\n'; }, ' ');
  };
  for (const Item& item : outline.items) {
    const Extent extent = slice.extent(file.module->at(item.key));
    if (extent == Extent::None) blank(item.range);
    if (extent == Extent::Header) std::for_each(item.body.begin(), item.body.end(), blank);
  }
  return text;
}

}  // namespace

SliceFileSystem::SliceFileSystem(llvm::IntrusiveRefCntPtr<llvm::vfs::FileSystem> below, SymbolGraph& graph,
                                 const Slice& slice, const std::vector<std::string>& listed)
    : ProxyFileSystem(std::move(below)) {
  for (const ModuleSymbols& module : graph.modules()) directories_.insert(module.loader_path);
  for (const ModuleFile* file : slice.files) {
    files_.emplace(file->loader_path, file);
    memory_.addFile(file->loader_path, 0, llvm::MemoryBuffer::getMemBufferCopy(sliced_text(*file, slice)));
  }
  for (const std::string& path : listed) memory_.addFile(path, 0, llvm::MemoryBuffer::getMemBuffer(""));
}

const ModuleFile* SliceFileSystem::file(const std::string& loader_path) const {
  const auto found = files_.find(loader_path);
  return found == files_.end() ? nullptr : found->second;
}

llvm::ErrorOr<llvm::vfs::Status> SliceFileSystem::status(const llvm::Twine& path) {
  return files_.contains(path.str()) ? memory_.status(path) : ProxyFileSystem::status(path);
}

llvm::ErrorOr<std::unique_ptr<llvm::vfs::File>> SliceFileSystem::openFileForRead(const llvm::Twine& path) {
  return files_.contains(path.str()) ? memory_.openFileForRead(path) : ProxyFileSystem::openFileForRead(path);
}

llvm::vfs::directory_iterator SliceFileSystem::dir_begin(const llvm::Twine& path, std::error_code& error) {
  if (!directories_.contains(path.str())) return ProxyFileSystem::dir_begin(path, error);
  // A module may have no file in the slice.
  std::error_code missing;
  error.clear();
  llvm::vfs::directory_iterator first = memory_.dir_begin(path, missing);
  return missing ? llvm::vfs::directory_iterator() : first;
}

}  // namespace pravo::driver::incremental
