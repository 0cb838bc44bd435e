#include "tools/driver/check/literal_finder.h"

#include <algorithm>

#include <fmt/format.h>

#include "frontend/hcl/parse.h"
#include "runtime/plan/secret_flow.h"

namespace pravo::driver {

SourceRange LiteralFinder::find(const runtime::WrittenPlace& place, const Value& value) {
  const SourceRange range = place.range;
  if (!place.is_literal || !range.valid() || range.end > sources_.text(range.file).size()) return {};
  const std::string text = runtime::scalar_text(value);
  Search search{range, value.kind() == ValueKind::String ? fmt::format("\"{}\"", text) : text};
  if (sources_.text(range) == search.spelling) return range;
  if (!sources_.name(range.file).ends_with(".cue")) {
    search_file(search, place.is_in_type);
  } else if (search_tokens(search); search.found.empty() && value.kind() == ValueKind::String) {
    return only_spelling(search);
  }
  auto found = std::ranges::find(search.found, place.keys, &Occurrence::keys);
  if (found == search.found.end())
    found = std::ranges::find_if(search.found, [&](const Occurrence& one) {
      return search.found.size() == 1 ||
             (!one.keys.empty() && !place.keys.empty() && one.keys.back() == place.keys.back());
    });
  return found == search.found.end() ? SourceRange() : found->range;
}

// A constant of a specification has the place of the field that refers to it, since its front end resolves references.
SourceRange LiteralFinder::only_spelling(Search& search) {
  for (uint32_t i = 0; i < sources_.size(); ++i) {
    const std::string_view text = sources_.text(FileId(i));
    search.within = {FileId(i), 0, static_cast<uint32_t>(text.size())};
    if (sources_.name(FileId(i)).ends_with(".cue") && text.contains(search.spelling)) search_tokens(search);
  }
  return search.found.size() == 1 ? search.found.front().range : SourceRange();
}

void LiteralFinder::search_tokens(Search& search) {
  const FileId file = search.within.file;
  const auto [known, fresh] = tokens_.try_emplace(file);
  if (Diagnostics reported; fresh) known->second = cue::tokenize(sources_, file, cue::Extent::Whole, reported);
  const std::vector<cue::Token>& tokens = known->second;
  const std::string_view text = sources_.text(file);
  std::string label;
  for (size_t i = 0; i + 1 < tokens.size() && tokens[i].end <= search.within.end; ++i) {
    if (tokens[i + 1].kind == cue::TokenKind::Colon)
      label = tokens[i].text(text);
    else if (tokens[i].begin >= search.within.begin && tokens[i].text(text) == search.spelling)
      search.found.push_back({{file, tokens[i].begin, tokens[i].end}, {label}});
  }
}

void LiteralFinder::search_file(Search& search, bool in_whole_block) {
  const FileId file = search.within.file;
  const auto [known, fresh] = trees_.try_emplace(file);
  if (Diagnostics reported; fresh) known->second = hcl::parse_file(sources_, file, reported, hcl::JsonStrings::Literal);
  const hcl::SyntaxTree& tree = known->second;
  if (!tree.root.valid()) return;
  for (uint32_t i = 0; in_whole_block && !tree.json && i < tree.child_count(tree.root); ++i)
    if (const SourceRange block = tree.range(tree.child(tree.root, i));
        block.begin <= search.within.begin && search.within.end <= block.end)
      search.within = block;
  search_node(search, tree, tree.root);
}

void LiteralFinder::search_node(Search& search, const hcl::SyntaxTree& tree, hcl::NodeId node) const {
  const SourceRange range = tree.range(node);
  if (range.end <= search.within.begin || search.within.end <= range.begin) return;
  const bool is_inside = search.within.begin <= range.begin && range.end <= search.within.end;
  if (is_inside && sources_.text(range) == search.spelling) return search.found.push_back({range, search.keys});
  if (is_inside && tree.kind(node) == hcl::NodeKind::ObjectItem) {
    hcl::literal_text(sources_, tree, tree.child(node, 0), &search.keys.emplace_back());
    search_node(search, tree, tree.child(node, 1));
    search.keys.pop_back();
  } else if (tree.kind(node) != hcl::NodeKind::Template) {
    for (uint32_t i = 0; i < tree.child_count(node); ++i) search_node(search, tree, tree.child(node, i));
  }
}

}  // namespace pravo::driver
