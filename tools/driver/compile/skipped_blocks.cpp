#include "tools/driver/compile/skipped_blocks.h"

#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "frontend/hcl/parse.h"
#include "frontend/terraform/edit/parsed_files.h"
#include "ir/diagnostics/load.h"

namespace pravo::driver {

namespace {

std::string_view module_directory_of(const SourceManager& sources, FileId file) {
  const std::string_view name = sources.name(file);
  return name.substr(0, name.rfind('/') + 1);
}

// The innermost block, or property of JSON, that has the start of the header.
SourceRange block_with_header(const hcl::SyntaxTree& tree, SourceRange header) {
  SourceRange found = header;
  for (hcl::NodeId node = tree.root; node; node = edit::item_at(tree, node, header.begin))
    if (tree.kind(node) == hcl::NodeKind::Block || tree.kind(node) == hcl::NodeKind::ObjectItem)
      found = tree.range(node);
  return found;
}

}  // namespace

void drop_unused_of_skipped_blocks(const SourceManager& sources, Diagnostics& diags) {
  std::map<FileId, hcl::SyntaxTree> trees;
  std::map<std::string_view, std::string> skipped;  // the text of the blocks, by directory
  for (const Diagnostic& diagnostic : diags.all()) {
    if (diagnostic.kind != diag::NewerBlock.kind) continue;
    const FileId file = diagnostic.range.file;
    const auto [tree, fresh] = trees.try_emplace(file);
    if (Diagnostics reported_before; fresh)
      tree->second = sources.name(file).ends_with(".json") ? hcl::parse_json(sources, file, reported_before)
                                                           : hcl::parse_native(sources, file, reported_before);
    skipped[module_directory_of(sources, file)]
        .append(sources.text(block_with_header(tree->second, diagnostic.range)))
        .append("\n");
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
