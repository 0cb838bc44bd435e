#include "frontend/terraform/query/hard_coded_secrets.h"

#include <array>
#include <string_view>

#include <fmt/format.h>
#include <llvm/ADT/STLExtras.h>
#include <llvm/ADT/StringExtras.h>
#include <llvm/ADT/StringRef.h>

#include "frontend/hcl/parse.h"
#include "ir/base/secret_names.h"
#include "ir/base/secret_shapes.h"
#include "ir/diagnostics/passes.h"

namespace pravo::query {

namespace {

using hcl::NodeId;
using hcl::NodeKind;
using llvm::StringRef;

// Words that tell a person to set the real value, such as `SET_BY_HAND`. Redaction does not rely on this.
bool is_instruction(StringRef text) {
  constexpr auto kWords = std::to_array<std::string_view>(
      {"console",   "edit",   "enter",   "externally", "fill",      "fixme",     "hand",        "here",    "ignored",
       "insert",    "later",  "managed", "overridden", "override",  "overwrite", "overwritten", "pending", "populate",
       "populated", "rotate", "rotated", "set",        "undefined", "update",    "updated"});
  llvm::SmallVector<StringRef> words;
  llvm::SplitString(text, words, "_-");
  return llvm::all_of(words, [](StringRef word) { return llvm::all_of(word, llvm::isAlpha); }) &&
         llvm::any_of(words, [&](StringRef word) { return llvm::is_contained(kWords, word.lower()); });
}

class HardCodedFinder {
 public:
  HardCodedFinder(const SourceManager& sources, const hcl::SyntaxTree& tree, Diagnostics& diags)
      : sources_(sources), tree_(tree), diags_(diags) {}

  void run() {
    if (tree_.root) walk(tree_.root, {});
  }

 private:
  // What a literal at this place would be the value of.
  struct Place {
    std::string_view name;
    std::string_view variable;  // the label of the block around it
    std::string_view type;      // of the resource
    std::string_view label;
    bool is_secret = false;  // within the content of a secret store's entry, or a sensitive variable
  };

  std::string_view word(NodeId node) const {
    if (tree_.kind(node) == NodeKind::Template && tree_.child_count(node) == 1) node = tree_.child(node, 0);
    const NodeKind kind = tree_.kind(node);
    return kind == NodeKind::Name || kind == NodeKind::StringPart ? sources_.text(tree_.range(node))
                                                                  : std::string_view();
  }

  // Environment variables and Helm values are pairs of `name` and `value`.
  std::string_view name_beside_value(NodeId items) const {
    for (uint32_t i = 0; i < tree_.child_count(items); ++i) {
      const NodeId item = tree_.child(items, i);
      if (tree_.kind(item) == NodeKind::Block || tree_.child_count(item) != 2) continue;
      if (const std::string_view key = word(tree_.child(item, 0)); key == "name" || key == "key")
        return word(tree_.child(item, 1));
    }
    return {};
  }

  bool is_declared_sensitive(NodeId body) const {
    for (uint32_t i = 0; i < tree_.child_count(body); ++i)
      if (const NodeId item = tree_.child(body, i);
          tree_.kind(item) == NodeKind::Attribute && word(tree_.child(item, 0)) == "sensitive")
        return sources_.text(tree_.range(tree_.child(item, 1))) == "true";
    return false;
  }

  void walk_item(NodeId parent, NodeId item, Place place) {
    const uint32_t count = tree_.child_count(item);
    const std::string_view key = word(tree_.child(item, 0));
    if (key == "description" || key == "error_message" || key == "validation" || key == "mock_outputs" || key == "//")
      return;
    if (tree_.kind(item) == NodeKind::Block) {
      Place inner;
      if (key == "variable" && count == 3) inner.variable = word(tree_.child(item, 1));
      if (key == "resource" && count == 4) inner = {{}, {}, word(tree_.child(item, 1)), word(tree_.child(item, 2))};
      return walk(tree_.child(item, count - 1), inner);
    }
    std::string_view name = key;
    if (key == "default") name = place.variable.empty() ? place.name : place.variable;
    if (key == "value") name = name_beside_value(parent);
    if (is_secret_content(place.type, key) && !names_credential(name)) name = place.label;
    const bool is_secret = place.is_secret ||
                           (is_secret_content(place.type, key) &&
                            (place.type != "aws_ssm_parameter" ||
                             sources_.text(tree_.range(parent)).find("SecureString") != std::string_view::npos)) ||
                           (key == "default" && !place.variable.empty() && is_declared_sensitive(parent));
    walk(tree_.child(item, 1), {name, {}, {}, {}, is_secret});
  }

  void walk(NodeId node, const Place& place) {
    const NodeKind kind = tree_.kind(node);
    if (kind == NodeKind::Template) return check_template(node, place);
    // The other operands of a condition or a function are compared with, or select, a value.
    const bool passes = kind == NodeKind::Paren || kind == NodeKind::Body || kind == NodeKind::Object ||
                        (kind == NodeKind::Call &&
                         (word(tree_.child(node, 0)) == "sensitive" || word(tree_.child(node, 0)) == "base64encode"));
    for (uint32_t i = 0; i < tree_.child_count(node); ++i) {
      const NodeId child = tree_.child(node, i);
      if (tree_.child_count(child) == 0) continue;
      const NodeKind inner = tree_.kind(child);
      if (inner == NodeKind::Attribute || inner == NodeKind::ObjectItem || inner == NodeKind::Block)
        walk_item(node, child, place);
      else
        walk(child, passes || (kind == NodeKind::Conditional && i > 0) ? place : Place());
    }
  }

  void check_template(NodeId node, const Place& place) {
    const std::string_view name = place.name;
    for (uint32_t i = 0; i < tree_.child_count(node); ++i) {
      const NodeId part = tree_.child(node, i);
      if (tree_.kind(part) != NodeKind::StringPart) {
        walk(part, {});
        continue;
      }
      const StringRef text = sources_.text(tree_.range(part));
      const bool is_last = i + 1 == tree_.child_count(node);
      if (i == 0 && is_last && may_name_credential(name) && is_credential_text(meaning_of_name(name), text))
        add(text, fmt::format("the secret in `{}`", name));
      else if (i == 0 && is_last && place.is_secret && !names_setting(name) &&
               is_credential_text(NameMeaning::Token, text))
        add(text, "a secret");
      else if (constexpr size_t kShortestText = 12; text.size() >= kShortestText)
        for (const ShapedSecret& secret : find_shaped_secrets(text, is_last)) add(secret.text, secret.what);
    }
  }

  void add(StringRef text, const std::string& what) {
    if (is_instruction(text)) return;
    const auto begin = static_cast<uint32_t>(text.data() - sources_.text(tree_.file).data());
    diags_.emit({tree_.file, begin, begin + static_cast<uint32_t>(text.size())}, diag::HardCodedSecret, what);
  }

  const SourceManager& sources_;
  const hcl::SyntaxTree& tree_;
  Diagnostics& diags_;
};

}  // namespace

void report_hard_coded_secrets(const SourceManager& sources, const hcl::SyntaxTree& tree, Diagnostics& diags) {
  HardCodedFinder(sources, tree, diags).run();
}

}  // namespace pravo::query
