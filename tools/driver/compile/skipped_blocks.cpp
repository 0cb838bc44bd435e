#include "tools/driver/compile/skipped_blocks.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "frontend/terraform/edit/parsed_files.h"
#include "ir/diagnostics/load.h"

namespace pravo::driver {

namespace {

std::string_view module_directory_of(const SourceManager& sources, FileId file) {
  const std::string_view name = sources.name(file);
  return name.substr(0, name.rfind('/') + 1);
}

}  // namespace

void drop_unused_of_skipped_blocks(const SourceManager& sources, Diagnostics& diags) {
  std::optional<tfindex::Document> document;
  std::map<std::string_view, std::string> skipped;  // the text of the blocks, by directory
  for (const Diagnostic& diagnostic : diags.all()) {
    if (diagnostic.kind != diag::NewerBlock.kind) continue;
    const FileId file = diagnostic.range.file;
    if (!document || document->path != sources.name(file))
      document.emplace(std::string(sources.name(file)), std::string(sources.text(file)));
    if (const tfindex::Item* block = tfindex::item_at(document->items, diagnostic.range.begin))
      skipped[module_directory_of(sources, file)].append(document->text(block->span)).append("\n");
  }
  if (skipped.empty()) return;
  Diagnostics kept;
  for (const Diagnostic& diagnostic : diags.all()) {
    if (!diagnostic.kind.has(diag::kUnused) ||
        !edit::has_word(skipped[module_directory_of(sources, diagnostic.range.file)], diagnostic.subject))
      kept.add(diagnostic);
  }
  diags = std::move(kept);
}

}  // namespace pravo::driver
