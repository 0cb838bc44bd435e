#include "tools/driver/compile/unseen_uses.h"

#include <optional>

#include "frontend/terraform/edit/parsed_files.h"
#include "ir/base/path.h"
#include "ir/diagnostics/load.h"

namespace pravo::driver {

UnseenUses::UnseenUses(const Compilation& c) : c_(c) {
  std::optional<tfindex::Document> document;
  for (const Diagnostic& diagnostic : c.diags.all()) {
    if (diagnostic.kind != diag::NewerBlock.kind) continue;
    const FileId file = diagnostic.range.file;
    if (!document || document->path != c.sources.name(file))
      document.emplace(std::string(c.sources.name(file)), std::string(c.sources.text(file)));
    if (const tfindex::Item* block = tfindex::item_at(document->items, diagnostic.range.begin))
      skipped_[directory_of(file)].append(document->text(block->span)).append("\n");
  }
}

std::string UnseenUses::directory_of(FileId file) const { return path_dirname(c_.sources.name(file)); }

bool UnseenUses::may_use(const Diagnostic& d) const {
  if (!d.kind.has(diag::kUnused) || !d.range.valid()) return false;
  if (c_.circumstances.copied_by_units.contains(d.range.file)) return true;
  if (d.subject.empty()) return false;
  const auto blocks = skipped_.empty() ? skipped_.end() : skipped_.find(directory_of(d.range.file));
  return edit::has_word(c_.circumstances.generated_text, d.subject) ||
         (blocks != skipped_.end() && edit::has_word(blocks->second, d.subject));
}

}  // namespace pravo::driver
