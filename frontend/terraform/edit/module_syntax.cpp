#include "frontend/terraform/edit/module_syntax.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "frontend/hcl/parse.h"

namespace pravo::edit {

namespace {

using hcl::NodeKind;

// Of a chain of locals, which may be a cycle.
constexpr int kMaxLocalDepth = 16;

NodeKind kind_of(Syntax node) { return node.tree->kind(node.node); }
uint32_t count_of(Syntax node) { return node.tree->child_count(node.node); }

// The name `b` in the right side of `a[*].b.c`.
Syntax first_attribute(Syntax steps) {
  for (; count_of(steps) > 0; steps = child_of(steps, 0))
    if (kind_of(steps) == NodeKind::GetAttr && kind_of(child_of(steps, 0)) == NodeKind::SplatItem)
      return child_of(steps, 1);
  return {};
}

}  // namespace

Syntax child_of(Syntax node, uint32_t index) { return {node.tree, node.tree->child(node.node, index)}; }

Syntax last_child_of(Syntax node) { return child_of(node, count_of(node) - 1); }

ModuleSyntax::ModuleSyntax(ParsedFiles& files, FileId file)
    : files_(files), sources_(files.sources()), module_(files.module_of(file)) {
  for (const FileId member : module_.editable) {
    const hcl::SyntaxTree* tree = files.tree(member);
    for (uint32_t i = 0; tree != nullptr && i < tree->child_count(tree->root); ++i) {
      const Syntax block{tree, tree->child(tree->root, i)};
      if (kind_of(block) != NodeKind::Block) continue;
      const std::string type = label(block, 0);
      const Syntax body = last_child_of(block);
      if (type == "resource") declarations_[fmt::format("{}.{}", label(block, 1), label(block, 2))] = block;
      if (type == "data" || type == "ephemeral")
        declarations_[fmt::format("{}.{}.{}", type, label(block, 1), label(block, 2))] = block;
      if (type == "variable") declarations_["var." + label(block, 1)] = block;
      if (type == "module") declarations_["module." + label(block, 1)] = block;
      for (uint32_t j = 0; type == "locals" && j < count_of(body); ++j)
        declarations_["local." + label(child_of(body, j), 0)] = child_of(body, j);
      for (SyntaxReference& reference : references_in(body)) {
        std::vector<SyntaxReference>& same = references_[reference.address];
        same.push_back(std::move(reference));
      }
    }
  }
}

std::string ModuleSyntax::label(Syntax item, uint32_t index) const {
  std::string out;
  if (index + 1 < count_of(item)) hcl::literal_text(sources_, *item.tree, child_of(item, index).node, &out);
  return out;
}

// The address, if the node is exactly one.
std::string ModuleSyntax::address_of(Syntax node, SyntaxReference& reference) const {
  if (kind_of(node) != NodeKind::GetAttr) return {};
  const Syntax base = child_of(node, 0);
  const bool is_short = kind_of(base) == NodeKind::Variable;
  if (!is_short && (kind_of(base) != NodeKind::GetAttr || kind_of(child_of(base, 0)) != NodeKind::Variable)) return {};
  const Syntax root = is_short ? base : child_of(base, 0);
  const Syntax type = is_short ? base : child_of(base, 1);
  const bool has_mode = text(root) == "data" || text(root) == "ephemeral";
  if (is_short == (has_mode || text(root) == "resource")) return {};
  reference.root = root.range();
  reference.type = type.range();
  const std::string address = fmt::format("{}.{}", text(type), text(child_of(node, 1)));
  return has_mode ? fmt::format("{}.{}", text(root), address) : address;
}

std::vector<SyntaxReference> ModuleSyntax::references_in(Syntax expression) const {
  SyntaxReference context;
  context.block = block_around(expression.range());
  std::vector<std::string_view> iterators;
  std::vector<SyntaxReference> out;
  find_references(expression, context, iterators, out);
  return out;
}

void ModuleSyntax::find_references(Syntax node, SyntaxReference context, std::vector<std::string_view>& iterators,
                                   std::vector<SyntaxReference>& out) const {
  context.address = address_of(node, context);
  if (!context.address.empty()) {
    if (std::ranges::count(iterators, sources_.text(context.root)) == 0) out.push_back(std::move(context));
    return;
  }
  const NodeKind kind = kind_of(node);
  if (kind == NodeKind::Attribute) {
    context.argument = text(child_of(node, 0));
    context.holder = node;
  }
  if (kind == NodeKind::Block && context.nested.empty()) context.nested = text(child_of(node, 0));
  const bool is_loop = kind == NodeKind::ForTuple || kind == NodeKind::ForObject || kind == NodeKind::TemplateFor;
  const uint32_t collection = node.tree->has(node.node, hcl::kHasKey) ? 2 : 1;
  const size_t outer_iterators = iterators.size();
  for (uint32_t i = 0; i < count_of(node); ++i) {
    SyntaxReference inner = context;
    if (i == 0 && (kind == NodeKind::Index || kind == NodeKind::LegacyIndex)) {
      ++inner.indexes;
    } else if (i == 0 && kind == NodeKind::Splat) {
      const Syntax name = first_attribute(child_of(node, 1));
      inner.attribute = name ? text(name) : "";
      inner.indexes = 1;
    } else {
      inner.attribute = i == 0 && kind == NodeKind::GetAttr ? text(child_of(node, 1)) : "";
      inner.indexes = 0;
    }
    find_references(child_of(node, i), std::move(inner), iterators, out);
    for (uint32_t j = 0; is_loop && i == collection && j < collection; ++j)
      iterators.push_back(text(child_of(node, j)));
  }
  iterators.resize(outer_iterators);
}

Syntax ModuleSyntax::declaration(std::string_view address) const {
  const auto found = declarations_.find(address);
  return found == declarations_.end() ? Syntax{} : found->second;
}

Syntax ModuleSyntax::block_around(SourceRange range) const {
  const hcl::SyntaxTree* tree = range.valid() ? files_.tree(range.file) : nullptr;
  const hcl::NodeId node = tree == nullptr ? hcl::NodeId{} : item_at(*tree, tree->root, range.begin);
  return node && tree->kind(node) == NodeKind::Block ? Syntax{tree, node} : Syntax{};
}

Syntax ModuleSyntax::argument_around(Syntax block, SourceRange range) const {
  if (!block || block.range().file != range.file) return {};
  const hcl::NodeId node = item_at(*block.tree, last_child_of(block).node, range.begin);
  return node && block.tree->kind(node) == NodeKind::Attribute ? Syntax{block.tree, node} : Syntax{};
}

Syntax ModuleSyntax::item(Syntax block, std::string_view name) const {
  if (!block || kind_of(block) != NodeKind::Block) return {};
  const Syntax body = last_child_of(block);
  for (uint32_t i = 0; i < count_of(body); ++i)
    if (text(child_of(child_of(body, i), 0)) == name) return child_of(body, i);
  return {};
}

const std::vector<SyntaxReference>& ModuleSyntax::references(std::string_view address) const {
  static const std::vector<SyntaxReference> kNone;
  const auto found = references_.find(address);
  return found == references_.end() ? kNone : found->second;
}

bool ModuleSyntax::is_named_elsewhere(std::string_view first, std::string_view second) const {
  return std::any_of(module_.others.begin(), module_.others.end(),
                     [&](const std::string& other) { return has_word(other, first) && has_word(other, second); });
}

bool ModuleSyntax::may_be_null(Syntax expression, int depth) const {
  const NodeKind kind = kind_of(expression);
  if (kind == NodeKind::Null || depth > kMaxLocalDepth) return true;
  if (kind == NodeKind::Template && count_of(expression) != 1) return false;
  if (kind == NodeKind::GetAttr || kind == NodeKind::Index || kind == NodeKind::LegacyIndex)
    return reference_may_be_null(expression, depth);
  if (kind == NodeKind::Call) {
    const std::string_view function = text(child_of(expression, 0));
    if (function == "one") return true;
    if (has_word("base64encode coalesce format join jsonencode templatefile yamlencode", function)) return false;
  }
  for (uint32_t i = kind == NodeKind::Conditional ? 1 : 0; i < count_of(expression); ++i) {
    const Syntax operand = child_of(expression, i);
    const bool is_guarded =
        kind == NodeKind::Conditional &&
        text(child_of(expression, 0)) == fmt::format("{} {}= null", text(operand), i == 1 ? '!' : '=');
    if (!is_guarded && may_be_null(operand, depth)) return true;
  }
  return false;
}

bool ModuleSyntax::reference_may_be_null(Syntax expression, int depth) const {
  SyntaxReference unused;
  const std::string address = address_of(expression, unused);
  if (address.empty()) return may_be_null(child_of(expression, 0), depth);
  const Syntax declared = declaration(address);
  if (declared && address.starts_with("local.")) return may_be_null(last_child_of(declared), depth + 1);
  if (!address.starts_with("var.")) return false;
  const Syntax type = item(declared, "type");
  const Syntax fallback = item(declared, "default");
  return (type && has_word(text(type), "optional")) || (fallback && may_be_null(last_child_of(fallback), depth + 1));
}

}  // namespace pravo::edit
