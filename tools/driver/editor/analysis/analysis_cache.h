// What the checks of all roots share from one keystroke to the next.
#pragma once

#include <string>
#include <unordered_map>

#include "frontend/files/thread_scope.h"
#include "frontend/terraform/load/syntax_cache.h"
#include "tools/driver/compile/documents.h"

namespace pravo::driver {

struct AnalysisCache {
  static constexpr size_t kSyntaxBytes = size_t{8} << 20;

  load::SyntaxCache syntax{kSyntaxBytes};
  // Of paths that exist. Clear it when the disk changes, or a document is opened or closed.
  std::unordered_map<std::string, std::string> real_paths;
};

// While it lives, the checks on this thread use the cache.
class ScopedAnalysisCache {
 public:
  explicit ScopedAnalysisCache(AnalysisCache& cache) : cache_(&cache), syntax_(&cache.syntax) {}

 private:
  load::ThreadScope<AnalysisCache> cache_;
  load::ScopedSyntaxCache syntax_;
};

// A real path costs two system calls for each directory in it, and the loader asks for one at each module call.
class CachingFileSystem : public DocumentFileSystem {
 public:
  using DocumentFileSystem::DocumentFileSystem;

  std::error_code getRealPath(const llvm::Twine& path,
                              llvm::SmallVectorImpl<char>& out) PRAVO_CONST_BEFORE_LLVM_19 override;
};

}  // namespace pravo::driver
