#include "frontend/terraform/load/syntax_cache.h"

#include <string_view>
#include <utility>

#include <llvm/Support/xxhash.h>

#include "frontend/hcl/parse.h"

namespace pravo::load {

hcl::SyntaxTree SyntaxCache::parse(const SourceManager& sources, FileId file, Diagnostics& diags) {
  const std::string_view text = sources.text(file);
  const uint64_t hash = llvm::xxHash64(llvm::StringRef(text.data(), text.size()));
  std::shared_ptr<const Entry> known;
  bool seen_before = true;
  {
    const std::lock_guard lock(mutex_);
    if (const auto found = by_hash_.find(hash); found != by_hash_.end()) {
      entries_.splice(entries_.begin(), entries_, found->second);
      known = entries_.front();
    } else {
      seen_before = !seen_.insert(hash).second;
    }
  }
  const bool hit = known != nullptr && known->text == text;
  const size_t reported = diags.all().size();
  hcl::SyntaxTree tree = hit ? known->tree : hcl::parse_native(sources, file, diags);
  tree.file = file;
  // A tree has no diagnostics, so a file with any is parsed each time.
  if (known == nullptr && seen_before && diags.all().size() == reported && text.size() < max_bytes_ / 8)
    add(std::make_shared<const Entry>(Entry{hash, std::string(text), tree}));
  return tree;
}

void SyntaxCache::add(std::shared_ptr<const Entry> entry) {
  const std::lock_guard lock(mutex_);
  const auto [at, added] = by_hash_.try_emplace(entry->hash);
  if (!added) return;
  bytes_ += entry->bytes();
  at->second = entries_.insert(entries_.begin(), std::move(entry));
  while (bytes_ > max_bytes_) {
    bytes_ -= entries_.back()->bytes();
    by_hash_.erase(entries_.back()->hash);
    entries_.pop_back();
  }
}

}  // namespace pravo::load
