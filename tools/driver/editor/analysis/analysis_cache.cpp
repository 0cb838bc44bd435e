#include "tools/driver/editor/analysis/analysis_cache.h"

#include <utility>

namespace pravo::driver {

std::error_code CachingFileSystem::getRealPath(const llvm::Twine& path,
                                               llvm::SmallVectorImpl<char>& out) PRAVO_CONST_BEFORE_LLVM_19 {
  AnalysisCache* cache = load::ThreadScope<AnalysisCache>::current();
  if (cache == nullptr) return DocumentFileSystem::getRealPath(path, out);
  std::string key = path.str();
  if (const auto known = cache->real_paths.find(key); known != cache->real_paths.end()) {
    out.assign(known->second.begin(), known->second.end());
    return {};
  }
  // A failure is not kept: each root must record it, to be checked again when the path appears.
  const std::error_code error = DocumentFileSystem::getRealPath(path, out);
  if (!error) cache->real_paths.emplace(std::move(key), std::string(out.begin(), out.end()));
  return error;
}

}  // namespace pravo::driver
