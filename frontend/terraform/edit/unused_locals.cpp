#include "frontend/terraform/edit/unused_locals.h"

#include <algorithm>

#include <fmt/format.h>

#include "frontend/hcl/char_class.h"
#include "frontend/terraform/edit/layout.h"

namespace pravo::edit {

namespace {

using hcl::NodeId;
using hcl::NodeKind;

// Functions that fail only for arguments of the wrong type, so that nobody validates an input by calling them.
constexpr std::string_view kTotalFunctions =
    "abspath alltrue anytrue base64encode base64sha256 basename chomp compact concat contains dirname distinct "
    "endswith flatten format formatlist join jsonencode keys length lower md5 merge pathexpand replace reverse "
    "setintersection setsubtract setunion sha1 sha256 sha512 sort split startswith strcontains substr timestamp title "
    "tolist tomap toset tostring trim trimprefix trimspace trimsuffix upper urlencode uuid values yamlencode";

// `local.sizes[var.environment]` and `coalesce(var.a, var.b)` reject bad inputs even if nothing uses their results.
bool may_reject_input(const SourceManager& sources, const hcl::SyntaxTree& tree, NodeId node) {
  const uint32_t count = tree.child_count(node);
  if (tree.kind(node) == NodeKind::Index || tree.kind(node) == NodeKind::LegacyIndex) return true;
  if (tree.kind(node) == NodeKind::Call) {
    const std::string_view name = sources.text(tree.range(tree.child(node, 0)));
    if (name == "can") return false;
    if (name == "try") return may_reject_input(sources, tree, tree.child(node, count - 1));
    if (!has_word(kTotalFunctions, name) && (name != "lookup" || count != 4)) return true;
  }
  for (uint32_t i = 0; i < count; ++i)
    if (may_reject_input(sources, tree, tree.child(node, i))) return true;
  return false;
}

}  // namespace

// The text also has what the analysis drops: overridden arguments, code with errors, and code in comments.
bool UnusedLocals::is_mentioned(FileId file, std::string_view name) {
  const ModuleSyntax& module = files_.unindexed_module_of(file);
  auto [names, fresh] = references_.try_emplace(&module);
  for (size_t i = 0; fresh && i < module.editable.size(); ++i) {
    const std::string_view text = files_.sources().text(module.editable[i]);
    constexpr std::string_view kRoot = "local.";
    for (size_t at = text.find(kRoot); at != std::string_view::npos; at = text.find(kRoot, at)) {
      const size_t begin = at + kRoot.size();
      for (at = begin; at < text.size() && hcl::is_identifier_byte(text[at]);) ++at;
      names->second.insert(text.substr(begin, at - begin));
    }
  }
  return names->second.contains(name) || std::any_of(module.others.begin(), module.others.end(),
                                                     [&](const std::string& text) { return has_word(text, name); });
}

std::optional<FixEdit> UnusedLocals::removal(SourceRange name, std::string& obstacle) {
  const SourceManager& sources = files_.sources();
  const tfindex::Item* block = files_.block_at(name);
  const tfindex::Item* local = block == nullptr ? nullptr : tfindex::item_at(block->items, name.begin);
  if (local == nullptr || local->is_block() || local->name.span != tfindex::Span{name.begin, name.end})
    return std::nullopt;
  if (may_reject_input(sources, local->document->tree, local->value))
    obstacle = "evaluating it can fail, which may be meant to stop a plan";
  else if (has_comment(sources.text(local->range())))
    obstacle = "it contains a comment";
  else if (is_mentioned(name.file, sources.text(name)))
    obstacle = "a comment, or a JSON, override, `.tofu` or test file, mentions it";
  if (!obstacle.empty()) return std::nullopt;
  const bool whole_block = block->items.size() == 1 && !has_comment(sources.text(block->range()));
  return FixEdit{removal_range(sources, (whole_block ? block : local)->range()), "",
                 fmt::format("remove local `{}`", sources.text(name))};
}

}  // namespace pravo::edit
