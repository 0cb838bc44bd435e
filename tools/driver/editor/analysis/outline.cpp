#include "tools/driver/editor/analysis/outline.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include <fmt/format.h>
#include <llvm/ADT/ArrayRef.h>
#include <llvm/ADT/Hashing.h>
#include <llvm/ADT/SmallVector.h>
#include <llvm/Support/xxhash.h>

#include "frontend/hcl/parse.h"

namespace pravo::driver::incremental {

namespace {

using hcl::NodeId;
using hcl::NodeKind;

class OutlineBuilder {
 public:
  OutlineBuilder(Outline& out, const hcl::SyntaxTree& tree) : out_(out), tree_(tree) {}

  void run() {
    for (uint32_t i = 0; i < tree_.child_count(tree_.root); ++i) top_level(tree_.child(tree_.root, i));
    for (Item& item : out_.items) {
      item.file = &out_;
      for (uint32_t i = 1; i <= item.part_count; ++i) (&item)[i].parent = &item;
    }
  }

 private:
  std::string_view text(NodeId node) const { return out_.sources.text(tree_.range(node)); }
  std::string_view name_of(NodeId item) const { return text(tree_.child(item, 0)); }
  bool is_block(NodeId item) const { return tree_.kind(item) == NodeKind::Block; }
  NodeId last_child(NodeId node) const { return tree_.child(node, tree_.child_count(node) - 1); }
  ByteRange range_of(NodeId node) const { return {tree_.range(node).begin, tree_.range(node).end}; }

  llvm::SmallVector<NodeId, 16> contents(NodeId block) const {
    llvm::SmallVector<NodeId, 16> out;
    const NodeId body = last_child(block);
    for (uint32_t i = 0; i < tree_.child_count(body); ++i) out.push_back(tree_.child(body, i));
    return out;
  }

  llvm::SmallVector<std::string, 2> labels(NodeId block) {
    llvm::SmallVector<std::string, 2> out;
    for (uint32_t i = 1; i + 1 < tree_.child_count(block); ++i)
      if (!hcl::literal_text(out_.sources, tree_, tree_.child(block, i), &out.emplace_back())) out_.incomplete = true;
    return out;
  }

  // The loader normalises other names.
  std::string checked(std::string name) {
    if (std::ranges::any_of(name, [](char c) { return (c & 0x80) != 0; })) out_.incomplete = true;
    return name;
  }

  // --- hashes

  llvm::hash_code shape(NodeId node, uint32_t base) const {
    const SourceRange range = tree_.range(node);
    llvm::hash_code hash = llvm::hash_combine(tree_.words[node.index], range.begin - base, range.end - base);
    for (uint32_t i = 0; i < tree_.child_count(node); ++i)
      hash = llvm::hash_combine(hash, shape(tree_.child(node, i), base));
    return hash;
  }

  // After a syntax error, the same text may give another tree.
  uint64_t hash_of(NodeId node) const {
    return llvm::hash_combine(llvm::xxHash64(text(node)), shape(node, tree_.range(node).begin));
  }

  uint64_t hash_of_header(NodeId block) const {
    uint64_t hash = 0;
    for (uint32_t i = 0; i + 1 < tree_.child_count(block); ++i)
      hash = llvm::hash_combine(hash, hash_of(tree_.child(block, i)));
    return hash;
  }

  // --- items

  Item leaf(std::string key, NodeId node) {
    Item item;
    item.key = checked(std::move(key));
    item.range = range_of(node);
    item.hash = hash_of(node);
    return item;
  }

  void add_plain(std::string key, NodeId node) {
    Item item = leaf(std::move(key), node);
    member(item, node, {});
    out_.items.push_back(std::move(item));
  }

  void top_level(NodeId node) {
    const std::string other = "other@" + std::to_string(llvm::xxHash64(out_.path));
    if (!is_block(node)) return add_plain(other, node);
    const std::string_view type = name_of(node);
    const auto names = labels(node);
    if ((type == "resource" || type == "data" || type == "ephemeral" || type == "action") && names.size() == 2)
      return add_resource(fmt::format("{}.{}.{}", type, names[0], names[1]), node);
    if (type == "variable" && names.size() == 1) return add_described("var." + names[0], node);
    if (type == "output" && names.size() == 1) return add_described("output." + names[0], node);
    if (type == "module" && names.size() == 1) return add_with_parts("module." + names[0], node);
    if (type == "check" && names.size() == 1) return add_with_parts("check." + names[0], node);
    if (type == "locals" && names.empty()) return add_with_parts(other, node);
    if (type == "moved" || type == "import" || type == "removed") return add_refactoring(node);
    const bool settings = type == "terraform" || type == "provider" || type == "language";
    add_plain(settings ? std::string(kSettingsKey) : other, node);
  }

  void add_described(std::string key, NodeId block) {
    Item item = leaf(std::move(key), block);
    for (const NodeId node : contents(block)) {
      member(item, node, {});
      item.ephemeral |= name_of(node) == "ephemeral";
      if (name_of(node) != "description") item.interface_hash = llvm::hash_combine(item.interface_hash, hash_of(node));
    }
    out_.items.push_back(std::move(item));
  }

  void add_resource(std::string key, NodeId block) {
    Item item = leaf(std::move(key), block);
    for (const NodeId node : contents(block)) {
      const std::string_view name = name_of(node);
      const bool repeats = decides_instances(node);
      Use context;
      context.in_header = repeats || name == "provider";
      member(item, node, context);
      item.repeated |= repeats;
      if (context.in_header) {
        item.interface_hash = llvm::hash_combine(item.interface_hash, hash_of(node));
        continue;
      }
      item.body.push_back(range_of(node));
      add_member_names(item, node);
    }
    out_.items.push_back(std::move(item));
  }

  void add_member_names(Item& item, NodeId node) {
    item.members.push_back(checked(std::string(name_of(node))));
    if (!is_block(node)) return;
    for (std::string& label : labels(node)) item.members.push_back(checked(std::move(label)));
    // The block that escapes arguments which are named like meta-arguments.
    if (name_of(node) == "_")
      for (const NodeId inner : contents(node)) add_member_names(item, inner);
  }

  void add_refactoring(NodeId block) {
    Item item = leaf(std::string(kRefactoringKey), block);
    for (const NodeId node : contents(block)) {
      const size_t first = item.uses.size();
      member(item, node, {});
      if (is_block(node) || (name_of(node) != "from" && name_of(node) != "to")) continue;
      if (first < item.uses.size()) item.uses.back().address = true;
      add_names(item, tree_.child(node, 1));
    }
    out_.items.push_back(std::move(item));
  }

  void add_names(Item& item, NodeId node) {
    if (tree_.kind(node) == NodeKind::Name) item.members.emplace_back(text(node));
    for (uint32_t i = 0; i < tree_.child_count(node); ++i) add_names(item, tree_.child(node, i));
  }

  // Adds `node` as an item if it is a part of a block of this type.
  bool add_part(std::string_view type, const std::string& block_key, NodeId node) {
    const std::string_view name = name_of(node);
    if (type == "check") {
      const auto names = is_block(node) && name == "data" ? labels(node) : llvm::SmallVector<std::string, 2>();
      if (names.size() == 2) add_resource(fmt::format("data.{}.{}", names[0], names[1]), node);
      return names.size() == 2;
    }
    if (is_block(node)) {
      if (name == "_") out_.incomplete = true;
      return false;
    }
    static constexpr std::string_view kMeta[] = {
        "source", "version", "count", "for_each", "providers", "depends_on", "ignore_nested_deprecations"};
    if (type == "module" && std::ranges::count(kMeta, name) > 0) return false;
    Item item = leaf(type == "locals" ? fmt::format("local.{}", name)
                                      : fmt::format("argument{}.{}", block_key.substr(type.size()), name),
                     node);
    expression(item, tree_.child(node, 1), {});
    out_.items.push_back(std::move(item));
    return true;
  }

  // `count`, `for_each`, or a `lifecycle` block with `enabled`.
  bool decides_instances(NodeId member) const {
    if (!is_block(member)) return name_of(member) == "count" || name_of(member) == "for_each";
    if (name_of(member) != "lifecycle") return false;
    const auto inner = contents(member);
    return std::any_of(inner.begin(), inner.end(), [&](NodeId node) { return name_of(node) == "enabled"; });
  }

  void add_with_parts(std::string key, NodeId block) {
    const std::string_view type = name_of(block);
    const size_t index = out_.items.size();
    out_.items.emplace_back();
    Item item;
    item.key = checked(std::move(key));
    item.range = range_of(block);
    item.hash = hash_of_header(block);
    for (const NodeId node : contents(block)) {
      if (!add_part(type, item.key, node)) {
        member(item, node, {});
        item.repeated |= decides_instances(node);
        item.hash = llvm::hash_combine(item.hash, hash_of(node));
        continue;
      }
      ++item.part_count;
      if (type != "check") continue;
      item.uses.emplace_back().key = out_.items.back().key;
      item.hash = llvm::hash_combine(item.hash, out_.items.back().key);
    }
    out_.items[index] = std::move(item);
  }

  // --- references

  // An attribute or a block. `context` has the flags for its references.
  void member(Item& item, NodeId node, Use context) {
    if (is_block(node)) return nested_block(item, node, context);
    const NodeId value = tree_.child(node, 1);
    // In a nested block it is an argument like any other.
    context.ordering = depth_ == 0 && name_of(node) == "depends_on";
    const NodeKind kind = tree_.kind(value);
    const bool text_of_parts = kind == NodeKind::Template && tree_.child_count(value) > 1;
    context.direct = !text_of_parts && kind != NodeKind::Object && kind != NodeKind::Tuple && kind != NodeKind::Binary;
    expression(item, value, context);
  }

  void nested_block(Item& item, NodeId block, const Use& context) {
    const auto nodes = contents(block);
    std::string iterator;
    if (name_of(block) == "dynamic") {
      if (const auto names = labels(block); names.size() == 1) iterator = names[0];
      for (const NodeId node : nodes)
        if (!is_block(node) && name_of(node) == "iterator") iterator = text(tree_.child(node, 1));
    }
    ++depth_;
    for (const NodeId node : nodes) {
      const bool in_scope = name_of(node) == "content";
      if (in_scope) iterators_.push_back(iterator);
      member(item, node, context);
      if (in_scope) iterators_.pop_back();
    }
    --depth_;
  }

  // The steps of a traversal: the name of an attribute, or nothing for an index. Returns what it starts at.
  NodeId flatten(Item& item, NodeId node, const Use& context, llvm::SmallVectorImpl<std::string_view>& steps) {
    const NodeKind kind = tree_.kind(node);
    if (kind != NodeKind::GetAttr && kind != NodeKind::Index && kind != NodeKind::LegacyIndex &&
        kind != NodeKind::Splat)
      return node;
    const NodeId base = flatten(item, tree_.child(node, 0), context, steps);
    steps.push_back(kind == NodeKind::GetAttr ? text(tree_.child(node, 1)) : std::string_view());
    if (kind == NodeKind::Index) expression(item, tree_.child(node, 1), context);
    if (kind == NodeKind::Splat) flatten(item, tree_.child(node, 1), context, steps);
    return base;
  }

  void expression(Item& item, NodeId node, const Use& context) {
    llvm::SmallVector<std::string_view, 8> steps;
    node = flatten(item, node, context, steps);
    const NodeKind kind = tree_.kind(node);
    if (kind == NodeKind::Variable) return reference(item, text(node), steps, context);
    // `depends_on = ["a.b"]` is a deprecated form of a reference.
    if (kind == NodeKind::Template && context.ordering && tree_.child_count(node) > 0) out_.incomplete = true;
    uint32_t first = 0;
    const size_t outer = bound_.size();
    if (kind == NodeKind::ForTuple || kind == NodeKind::ForObject || kind == NodeKind::TemplateFor) {
      const uint32_t names = tree_.has(node, hcl::kHasKey) ? 2 : 1;
      expression(item, tree_.child(node, names), context);
      for (; first < names; ++first) bound_.push_back(text(tree_.child(node, first)));
      ++first;
    }
    for (uint32_t i = first; i < tree_.child_count(node); ++i) expression(item, tree_.child(node, i), context);
    bound_.resize(outer);
  }

  void reference(Item& item, std::string_view root, llvm::ArrayRef<std::string_view> steps, Use use) {
    static constexpr std::string_view kBuiltIn[] = {"each", "count", "self", "path", "terraform"};
    if (std::ranges::count(bound_, root) > 0 || std::ranges::count(kBuiltIn, root) > 0) return;
    use.iterator = std::ranges::count(iterators_, root) > 0;
    const auto step = [&](size_t i) { return i < steps.size() ? steps[i] : std::string_view(); };
    size_t next = 1;
    if (root == "var" || root == "local" || root == "module") {
      use.key = fmt::format("{}.{}", root, step(0));
    } else if (root == "data" || root == "ephemeral" || root == "action" || root == "resource") {
      use.key = fmt::format("{}.{}.{}", root, step(0), step(1));
      next = 2;
    } else {
      use.key = fmt::format("resource.{}.{}", root, step(0));
    }
    use.key = checked(std::move(use.key));
    use.indexed = next < steps.size() && steps[next].empty();
    use.member = checked(std::string(step(use.indexed ? next + 1 : next)));
    item.uses.push_back(std::move(use));
  }

  Outline& out_;
  const hcl::SyntaxTree& tree_;
  std::vector<std::string_view> bound_;  // by `for`
  std::vector<std::string> iterators_;
  int depth_ = 0;  // of nested blocks
};

}  // namespace

ItemKind kind_of_key(std::string_view key) {
  static constexpr std::pair<std::string_view, ItemKind> kPrefixes[] = {{"resource.", ItemKind::Resource},
                                                                        {"var.", ItemKind::Variable},
                                                                        {"local.", ItemKind::Local},
                                                                        {"output.", ItemKind::Output},
                                                                        {"data.", ItemKind::Data},
                                                                        {"ephemeral.", ItemKind::Data},
                                                                        {"action.", ItemKind::Data},
                                                                        {"module.", ItemKind::Call},
                                                                        {"argument.", ItemKind::Argument},
                                                                        {kSettingsKey, ItemKind::Settings},
                                                                        {kRefactoringKey, ItemKind::Refactoring}};
  for (const auto& [prefix, kind] : kPrefixes)
    if (key.starts_with(prefix)) return kind;
  return ItemKind::Other;
}

const Item* Outline::item_at(uint32_t offset) const {
  const auto after =
      std::partition_point(items.begin(), items.end(), [&](const Item& item) { return item.range.begin <= offset; });
  const Item* item = after == items.begin() ? nullptr : &*(after - 1);
  while (item != nullptr && offset >= item->range.end) item = item->parent;
  return item;
}

std::unique_ptr<Outline> make_outline(std::string path, std::string text) {
  auto out = std::make_unique<Outline>();
  out->path = std::move(path);
  for (const std::string_view word : {"ravoc", "tflint-ignore"})
    out->has_directives |= memmem(text.data(), text.size(), word.data(), word.size()) != nullptr;
  out->id = out->sources.add(out->path, std::move(text));
  Diagnostics errors;
  const hcl::SyntaxTree tree = hcl::parse_native(out->sources, out->id, errors);
  out->has_syntax_errors = !errors.empty();
  OutlineBuilder(*out, tree).run();
  return out;
}

}  // namespace pravo::driver::incremental
