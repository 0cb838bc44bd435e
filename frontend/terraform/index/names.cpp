#include "frontend/terraform/index/names.h"

#include <algorithm>

#include <llvm/ADT/SmallVector.h>

#include "ir/base/unicode.h"

namespace pravo::tfindex {

namespace {

using hcl::NodeId;
using hcl::NodeKind;

struct KindRow {
  Declared kind;
  std::string_view block;
  std::string_view root;  // of its address
  size_t labels;
};
constexpr KindRow kKinds[] = {
    {Declared::Resource, "resource", "resource", 2},
    {Declared::Variable, "variable", "var", 1},
    {Declared::Local, "", "local", 1},
    {Declared::Data, "data", "data", 2},
    {Declared::Call, "module", "module", 1},
    {Declared::Output, "output", "output", 1},
    {Declared::Ephemeral, "ephemeral", "ephemeral", 2},
    {Declared::Action, "action", "action", 2},
    {Declared::Provider, "provider", "provider", 1},
    {Declared::RemoteOutput, "", "output", 1},
};

class ReferenceWalk {
 public:
  ReferenceWalk(const Item& start, llvm::function_ref<void(Reference&)> visit)
      : document_(*start.document), tree_(document_.tree), visit_(visit), argument_(&start) {}

  void item(const Item& at) {
    argument_ = &at;
    if (!at.is_block()) return expression(at.value);
    const bool is_dynamic = at.name.text == "dynamic";
    const Item* renamed = is_dynamic ? at.argument("iterator") : nullptr;
    for (const Item& inner : at.items) {
      const bool binds = is_dynamic && inner.name.text == "content";
      if (binds) iterators_.push_back(renamed != nullptr ? document_.text(renamed->value) : at.label(0));
      item(inner);
      if (binds) iterators_.pop_back();
    }
  }

  void expression(NodeId node) {
    Steps steps;
    Steps keys;
    node = flatten(node, steps, keys);
    const NodeKind kind = tree_.kind(node);
    if (kind == NodeKind::Variable) reference(node, steps);
    const bool is_loop = kind == NodeKind::ForTuple || kind == NodeKind::ForObject || kind == NodeKind::TemplateFor;
    const uint32_t collection = tree_.has(node, hcl::kHasKey) ? 2 : 1;
    const size_t outer = bound_.size();
    for (uint32_t i = 0; i < tree_.child_count(node); ++i) {
      expression(tree_.child(node, i));
      for (uint32_t n = 0; is_loop && i == collection && n < collection; ++n)
        bound_.push_back(document_.text(tree_.child(node, n)));
    }
    bound_.resize(outer);
    for (const NodeId key : keys) expression(key);
  }

 private:
  using Steps = llvm::SmallVector<NodeId, 8>;

  // Returns what a traversal starts at. A step is the name of an attribute, or invalid for an index or a splat.
  NodeId flatten(NodeId node, Steps& steps, Steps& keys) const {
    const NodeKind kind = tree_.kind(node);
    if (kind != NodeKind::GetAttr && kind != NodeKind::Index && kind != NodeKind::LegacyIndex &&
        kind != NodeKind::Splat)
      return node;
    const NodeId base = flatten(tree_.child(node, 0), steps, keys);
    steps.push_back(kind == NodeKind::GetAttr ? tree_.child(node, 1) : NodeId());
    if (kind == NodeKind::Index) keys.push_back(tree_.child(node, 1));
    if (kind == NodeKind::Splat) flatten(tree_.child(node, 1), steps, keys);
    return base;
  }

  void reference(NodeId variable, const Steps& steps) {
    static constexpr std::string_view kBuiltIn[] = {"each", "count", "self", "path", "terraform"};
    const std::string_view root = document_.text(variable);
    if (std::ranges::count(bound_, root) > 0) return;
    const auto step = [&](size_t i) { return i < steps.size() && steps[i] ? document_.text(steps[i]) : ""; };
    Reference out;
    out.root = out.type = tree_.range(variable);
    size_t next = 1;
    const KindRow* row = std::ranges::find(kKinds, root, &KindRow::root);
    if (row == std::end(kKinds) || row->kind == Declared::Output || row->kind == Declared::Provider) {
      out.kind = std::ranges::count(kBuiltIn, root) > 0 ? Declared::None : Declared::Resource;
      out.name.append(root).append(".");
    } else {
      out.kind = row->kind;
      next = row->labels;
      if (next == 2) out.name.append(step(0)).append(".");
      if (next == 2 && !step(0).empty()) out.type = tree_.range(steps[0]);
    }
    out.name += step(next - 1);
    for (; next < steps.size() && !steps[next]; ++next) ++out.indexes;
    out.member = normalize_nfc(step(next));
    if (!is_surely_normal(out.name)) out.name = normalize_nfc(out.name);
    out.iterator = std::ranges::count(iterators_, root) > 0;
    out.argument = argument_;
    visit_(out);
  }

  const Document& document_;
  const hcl::SyntaxTree& tree_;
  llvm::function_ref<void(Reference&)> visit_;
  const Item* argument_;
  std::vector<std::string_view> bound_;  // by `for`
  std::vector<std::string_view> iterators_;
};

}  // namespace

std::pair<Declared, std::string> declared_by(const Item& item) {
  if (!item.is_block() && item.parent == &item.top() && item.parent->is_block("locals"))
    return {Declared::Local, item.name.text};
  const KindRow* row = std::ranges::find(kKinds, item.name.text, &KindRow::block);
  if (row == std::end(kKinds) || item.labels.size() != row->labels) return {};
  std::string name = item.labels[0].text;
  if (row->labels == 2) name.append(".").append(item.labels[1].text);
  if (row->kind == Declared::Provider)
    if (const auto alias = item.literal("alias")) name.append(".").append(alias->text);
  return {row->kind, std::move(name)};
}

std::string address_of(Declared kind, std::string_view name) {
  const KindRow* row = std::ranges::find(kKinds, kind, &KindRow::kind);
  std::string out;
  if (row != std::end(kKinds) && kind != Declared::Resource) out.append(row->root).append(".");
  out += name;
  return out;
}

void each_reference(const Item& item, llvm::function_ref<void(Reference&)> visit) {
  ReferenceWalk(item, visit).item(item);
}

std::vector<Reference> references_in(const Item& argument, NodeId expression) {
  std::vector<Reference> out;
  const auto add = [&](Reference& reference) { out.push_back(std::move(reference)); };
  ReferenceWalk(argument, add).expression(expression);
  return out;
}

}  // namespace pravo::tfindex
