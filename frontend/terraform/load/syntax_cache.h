// Syntax trees of files that several configurations read: shared modules, and copies of one file.
#pragma once

#include <cstddef>
#include <cstdint>
#include <list>
#include <memory>
#include <mutex>
#include <string>
#include <unordered_map>
#include <unordered_set>

#include "frontend/files/thread_scope.h"
#include "frontend/hcl/syntax.h"
#include "ir/diagnostics/diagnostics.h"

namespace pravo::load {

// Keyed by content. A file is kept only once it is seen again, and the least recently used one goes first. Thread safe.
class SyntaxCache {
 public:
  explicit SyntaxCache(size_t max_bytes) : max_bytes_(max_bytes) {}

  // The result of hcl::parse_native().
  hcl::SyntaxTree parse(const SourceManager& sources, FileId file, Diagnostics& diags);

 private:
  struct Entry {
    uint64_t hash;
    std::string text;
    hcl::SyntaxTree tree;
    size_t bytes() const { return text.size() + tree.words.size_in_bytes(); }
  };
  using Entries = std::list<std::shared_ptr<const Entry>>;

  void add(std::shared_ptr<const Entry> entry);

  const size_t max_bytes_;
  std::mutex mutex_;
  size_t bytes_ = 0;
  Entries entries_;  // most recently used first
  std::unordered_map<uint64_t, Entries::iterator> by_hash_;
  std::unordered_set<uint64_t> seen_;
};

// While it lives, configurations that this thread loads use the cache, which may be null.
using ScopedSyntaxCache = ThreadScope<SyntaxCache>;

}  // namespace pravo::load
