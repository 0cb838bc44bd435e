#include "tools/driver/editor/terraform/listed_values.h"

#include <algorithm>
#include <ranges>

#include <re2/re2.h>

#include "ir/base/operator_kinds.h"
#include "ir/base/secret_names.h"
#include "ir/value/quoted.h"

namespace pravo::driver::editor::terraform {

namespace {

using hcl::NodeId;
using hcl::NodeKind;

// Reads a condition by its syntax, and stays out of what is negated.
class ConditionReader {
 public:
  ConditionReader(const Module& module, const Document& document, ValueChoices& out)
      : module_(module), document_(document), tree_(document.tree), out_(out) {}

  // `subject` is the source text of the value, such as `var.size`.
  void read(NodeId node, std::string_view subject) {
    const NodeKind kind = tree_.kind(node);
    const auto child = [&](uint32_t i) { return tree_.child(node, i); };
    const auto is_operator = [&](BinaryOp op) { return kind == NodeKind::Binary && BinaryOp{tree_.op(node)} == op; };
    if (kind == NodeKind::Paren) {
      read(child(0), subject);
    } else if (kind == NodeKind::Conditional || is_operator(BinaryOp::Or) || is_operator(BinaryOp::And)) {
      for (uint32_t i = kind == NodeKind::Conditional ? 1 : 0; i < tree_.child_count(node); ++i)
        read(child(i), subject);
    } else if (is_operator(BinaryOp::Equal)) {
      for (const uint32_t i : {0U, 1U})
        if (is_subject(child(i), subject)) add_literal(document_, child(1 - i));
    } else if (is_call(document_, node, "can", 1) || is_call(document_, node, "alltrue", 1)) {
      read(child(1), subject);
    } else if (is_call(document_, node, "contains", 2) && is_subject(child(2), subject)) {
      add_list(document_, child(1), true);
    } else if (is_call(document_, node, "regex", 2) && is_subject(child(2), subject)) {
      add_alternatives(child(1));
    } else if (kind == NodeKind::ForTuple) {
      read_loop(node, subject);
    }
  }

 private:
  static bool is_call(const Document& in, NodeId node, std::string_view name, uint32_t arguments) {
    return in.tree.kind(node) == NodeKind::Call && in.tree.child_count(node) == arguments + 1 &&
           in.text(in.tree.child(node, 0)) == name;
  }

  bool is_subject(NodeId node, std::string_view subject) const {
    const bool folds = is_call(document_, node, "lower", 1) || is_call(document_, node, "upper", 1);
    return document_.text(folds ? tree_.child(node, 1) : node) == subject;
  }

  void read_loop(NodeId node, std::string_view subject) {
    const uint32_t names = tree_.has(node, hcl::kHasKey) ? 2 : 1;
    if (tree_.child_count(node) < names + 2 || document_.text(tree_.child(node, names)) != subject) return;
    const size_t before = out_.literals.size();
    read(tree_.child(node, names + 1), document_.text(tree_.child(node, names - 1)));
    out_.is_for_elements |= out_.literals.size() > before;
  }

  void add_literal(const Document& in, NodeId node) {
    if (in.tree.kind(node) == NodeKind::Number) out_.add(std::string(in.text(node)));
    if (in.tree.kind(node) != NodeKind::Template) return;
    if (const std::optional<Word> word = in.word(node); word && !word->text.empty())
      out_.add(terraform_string(word->text));
  }

  void add_list(const Document& in, NodeId node, bool follows_local) {
    constexpr std::string_view kLocal = "local.";
    if (is_call(in, node, "toset", 1) || is_call(in, node, "tolist", 1)) node = in.tree.child(node, 1);
    if (in.tree.kind(node) == NodeKind::Tuple)
      for (uint32_t i = 0; i < in.tree.child_count(node); ++i) add_literal(in, in.tree.child(node, i));
    if (!follows_local || !in.text(node).starts_with(kLocal)) return;
    if (const auto* local = module_.find(Declared::Local, std::string(in.text(node).substr(kLocal.size()))))
      add_list(*local->back().document, local->back().item->value, false);
  }

  // Of a pattern such as "^(dev|prod)$".
  void add_alternatives(NodeId node) {
    static const re2::RE2 kWords(R"(\^\((?:\?:)?([\w|-]+)\)\$)");
    const std::optional<Word> pattern = document_.word(node);
    std::string words;
    if (!pattern || !re2::RE2::FullMatch(pattern->text, kWords, &words)) return;
    for (const auto word : std::views::split(words, '|'))
      if (!word.empty()) out_.add(terraform_string(std::string(word.begin(), word.end())));
  }

  const Module& module_;
  const Document& document_;
  const hcl::SyntaxTree& tree_;
  ValueChoices& out_;
};

}  // namespace

ValueChoices listed_values(const Member& variable, std::span<const std::string> keys) {
  ValueChoices choices;
  const Symbol& symbol = variable.symbol;
  const auto* declarations = symbol.kind == Declared::Variable ? symbol.declarations() : nullptr;
  if (declarations == nullptr || variable.shape.secret || names_credential(keys.empty() ? symbol.name : keys.back()))
    return choices;
  std::string subject = "var." + symbol.name;
  for (const std::string& key : keys) subject += "." + key;
  for (const Declaration& declaration : *declarations)
    for (const Item& block : declaration.item->items)
      if (const Item* condition = block.is_block("validation") ? block.argument("condition") : nullptr)
        ConditionReader(*symbol.module, *declaration.document, choices).read(condition->value, subject);
  return choices;
}

std::string terraform_string(std::string_view text) {
  std::string literal;
  append_quoted(literal, text);
  return literal;
}

}  // namespace pravo::driver::editor::terraform
