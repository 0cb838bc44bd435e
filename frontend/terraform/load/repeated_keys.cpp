#include "frontend/terraform/load/repeated_keys.h"

#include <deque>
#include <string>
#include <utility>

#include <llvm/ADT/DenseMap.h>
#include <llvm/ADT/StringRef.h>

#include "frontend/hcl/parse.h"
#include "ir/diagnostics/finding_class.h"
#include "ir/diagnostics/mistakes.h"

namespace pravo::load {

namespace {

class RepeatedKeySearch {
 public:
  RepeatedKeySearch(const SourceManager& sources, const hcl::SyntaxTree& tree, Diagnostics& diags)
      : sources_(sources), tree_(tree), diags_(diags) {}

  // Recursion is as deep as the tree is high, which the parser bounds.
  void visit(hcl::NodeId node) {
    const uint32_t count = tree_.child_count(node);
    if (count > 1 && tree_.kind(node) == hcl::NodeKind::Object) check(node);
    for (uint32_t i = 0; i < count; ++i) visit(tree_.child(node, i));
  }

 private:
  using Keys = llvm::SmallDenseMap<llvm::StringRef, hcl::NodeId, 16>;

  void check(hcl::NodeId object) {
    Keys literals;
    Keys expressions;  // by their source text
    for (uint32_t i = 0; i < tree_.child_count(object); ++i) {
      const hcl::NodeId item = tree_.child(object, i);
      if (tree_.kind(item) != hcl::NodeKind::ObjectItem) continue;
      const hcl::NodeId key = tree_.child(item, 0);
      const hcl::NodeKind kind = tree_.kind(key);
      const llvm::StringRef written = sources_.text(tree_.range(key));
      if (kind == hcl::NodeKind::Name)
        add(literals, written, item);
      else if (std::string text; kind == hcl::NodeKind::Template && hcl::literal_text(sources_, tree_, key, &text))
        add(literals, texts_.emplace_back(std::move(text)), item);
      else if (is_repeatable(key))
        add(expressions, written, item);
    }
    texts_.clear();
  }

  void add(Keys& keys, llvm::StringRef text, hcl::NodeId item) {
    const auto [earlier, is_new] = keys.try_emplace(text, item);
    if (is_new) return;
    const hcl::NodeId other = std::exchange(earlier->second, item);
    const auto value_of = [&](hcl::NodeId one) { return sources_.text(tree_.range(tree_.child(one, 1))); };
    diags_.emit(tree_.range(tree_.child(item, 0)), diag::RepeatedKey)
        .note(tree_.range(tree_.child(other, 0)), "the earlier one is here")
        .doubt(value_of(item) == value_of(other) ? Doubt::Harmless : Doubt::None);
  }

  // A function such as `uuid` has another result each time.
  bool is_repeatable(hcl::NodeId node) const {
    if (tree_.kind(node) == hcl::NodeKind::Call || tree_.kind(node) == hcl::NodeKind::Error) return false;
    for (uint32_t i = 0; i < tree_.child_count(node); ++i)
      if (!is_repeatable(tree_.child(node, i))) return false;
    return true;
  }

  const SourceManager& sources_;
  const hcl::SyntaxTree& tree_;
  Diagnostics& diags_;
  std::deque<std::string> texts_;  // of the quoted keys of one object
};

}  // namespace

void report_repeated_keys(const SourceManager& sources, const hcl::SyntaxTree& tree, Diagnostics& diags) {
  if (!tree.json && tree.root.valid()) RepeatedKeySearch(sources, tree, diags).visit(tree.root);
}

}  // namespace pravo::load
