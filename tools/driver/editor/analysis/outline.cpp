#include "tools/driver/editor/analysis/outline.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include <fmt/format.h>
#include <llvm/ADT/Hashing.h>
#include <llvm/Support/xxhash.h>

#include "frontend/terraform/index/names.h"
#include "ir/base/unicode.h"

namespace pravo::driver::incremental {

namespace {

using hcl::NodeId;
using hcl::NodeKind;
using tfindex::Declared;

std::string key_of(Declared kind, const std::string& name) {
  return kind == Declared::Resource ? "resource." + name : tfindex::address_of(kind, name);
}

// `count`, `for_each`, or a `lifecycle` block with `enabled`.
bool decides_instances(const tfindex::Item& member) {
  if (!member.is_block()) return member.name.text == "count" || member.name.text == "for_each";
  return member.is_block("lifecycle") && tfindex::find_item(&member, "enabled") != nullptr;
}

class OutlineBuilder {
 public:
  OutlineBuilder(Outline& out, const tfindex::Document& document)
      : out_(out), document_(document), tree_(document.tree) {}

  void run() {
    out_.items.reserve(document_.items.size());
    for (const tfindex::Item& item : document_.items) top_level(item);
    for (Item& item : out_.items) {
      item.file = &out_;
      for (uint32_t i = 1; i <= item.part_count; ++i) (&item)[i].parent = &item;
      // Slices have not been compared with full checks for other names.
      out_.incomplete |=
          !is_ascii(item.key) || !std::ranges::all_of(item.members, is_ascii) ||
          std::ranges::any_of(item.uses, [](const Use& use) { return !is_ascii(use.key) || !is_ascii(use.member); });
    }
  }

 private:
  void add_shape(NodeId node, uint32_t base) {
    const SourceRange range = tree_.range(node);
    shape_.insert(shape_.end(), {tree_.words[node.index], range.begin - base, range.end - base});
    for (uint32_t i = 0; i < tree_.child_count(node); ++i) add_shape(tree_.child(node, i), base);
  }

  // After a syntax error, the same text may give another tree.
  uint64_t hash_of(const tfindex::Item& source) {
    shape_.clear();
    add_shape(source.node, source.span.begin);
    return llvm::hash_combine(llvm::xxHash64(document_.text(source.span)),
                              llvm::hash_combine_range(shape_.data(), shape_.data() + shape_.size()));
  }

  void check_labels(const tfindex::Item& block) {
    for (const tfindex::Word& label : block.labels)
      out_.incomplete |= label.text.empty() && label.span.begin != label.span.end;
  }

  // The result is valid until the next call.
  Item& add(std::string key, const tfindex::Item& source) {
    Item& item = out_.items.emplace_back();
    item.key = std::move(key);
    item.range = source.span;
    item.hash = hash_of(source);
    return item;
  }

  void top_level(const tfindex::Item& source) {
    check_labels(source);
    const auto [kind, name] = tfindex::declared_by(source);
    if (kind == Declared::Variable || kind == Declared::Output) return add_described(key_of(kind, name), source);
    if (kind == Declared::Call) return add_with_parts(key_of(kind, name), source);
    if (kind != Declared::None && kind != Declared::Provider) return add_resource(key_of(kind, name), source);
    if (source.is_block("check") && source.labels.size() == 1)
      return add_with_parts("check." + source.labels[0].text, source);
    if (source.is_block("moved") || source.is_block("import") || source.is_block("removed"))
      return add_refactoring(source);
    const std::string other = "other@" + std::to_string(llvm::xxHash64(out_.path));
    if (source.is_block("locals") && source.labels.empty()) return add_with_parts(other, source);
    const bool settings = source.is_block("terraform") || source.is_block("provider") || source.is_block("language");
    add_uses(add(settings ? std::string(kSettingsKey) : other, source), source);
  }

  void add_described(std::string key, const tfindex::Item& block) {
    Item& item = add(std::move(key), block);
    for (const tfindex::Item& member : block.items) {
      add_uses(item, member);
      item.ephemeral |= member.name.text == "ephemeral";
      if (member.name.text != "description")
        item.interface_hash = llvm::hash_combine(item.interface_hash, hash_of(member));
    }
  }

  void add_resource(std::string key, const tfindex::Item& block) {
    Item& item = add(std::move(key), block);
    for (const tfindex::Item& member : block.items) {
      const bool repeats = decides_instances(member);
      const bool in_header = repeats || member.name.text == "provider";
      add_uses(item, member, in_header);
      item.repeated |= repeats;
      if (in_header) {
        item.interface_hash = llvm::hash_combine(item.interface_hash, hash_of(member));
        continue;
      }
      item.body.push_back(member.span);
      add_member_names(item, member);
    }
  }

  void add_member_names(Item& item, const tfindex::Item& member) {
    check_labels(member);
    item.members.push_back(member.name.text);
    for (const tfindex::Word& label : member.labels) item.members.push_back(label.text);
    // The block that escapes arguments which are named like meta-arguments.
    if (member.is_block("_"))
      for (const tfindex::Item& inner : member.items) add_member_names(item, inner);
  }

  void add_refactoring(const tfindex::Item& block) {
    Item& item = add(std::string(kRefactoringKey), block);
    for (const tfindex::Item& member : block.items) {
      const size_t first = item.uses.size();
      add_uses(item, member);
      if (member.is_block() || (member.name.text != "from" && member.name.text != "to")) continue;
      if (first < item.uses.size()) item.uses[first].address = true;
      add_names(item, member.value);
    }
  }

  void add_names(Item& item, NodeId node) {
    if (tree_.kind(node) == NodeKind::Name) item.members.emplace_back(document_.text(node));
    for (uint32_t i = 0; i < tree_.child_count(node); ++i) add_names(item, tree_.child(node, i));
  }

  // Adds a member of a `check`, `locals` or `module` block as an item if it stands on its own.
  bool add_part(const tfindex::Item& member) {
    const tfindex::Item& block = *member.parent;
    const auto [kind, name] = tfindex::declared_by(member);
    check_labels(member);
    if (block.is_block("check")) {
      if (kind == Declared::Data) add_resource(key_of(kind, name), member);
      return kind == Declared::Data;
    }
    out_.incomplete |= member.is_block("_");
    const bool is_call = block.is_block("module");
    if (member.is_block() ||
        (is_call && tfindex::find_argument_row(&load::schema::kModule, member.name.text) != nullptr))
      return false;
    Item& item =
        add(is_call ? fmt::format("argument.{}.{}", block.label(0), member.name.text) : key_of(kind, name), member);
    tfindex::each_reference(member, [&](tfindex::Reference& reference) { add_use(item, reference); });
    return true;
  }

  void add_with_parts(std::string key, const tfindex::Item& block) {
    const size_t position = out_.items.size();
    out_.items.emplace_back();
    Item item;
    item.key = std::move(key);
    item.range = block.span;
    item.hash = llvm::xxHash64(document_.text(block.header));
    for (const tfindex::Item& member : block.items) {
      if (!add_part(member)) {
        add_uses(item, member);
        item.repeated |= decides_instances(member);
        item.hash = llvm::hash_combine(item.hash, hash_of(member));
        continue;
      }
      ++item.part_count;
      if (!block.is_block("check")) continue;
      item.uses.emplace_back().key = out_.items.back().key;
      item.hash = llvm::hash_combine(item.hash, out_.items.back().key);
    }
    out_.items[position] = std::move(item);
  }

  // Null for a name that the language defines.
  static Use* add_use(Item& item, tfindex::Reference& reference) {
    if (reference.kind == Declared::None) return nullptr;
    Use& use = item.uses.emplace_back();
    use.key = key_of(reference.kind, reference.name);
    use.indexed = reference.indexes > 0;
    if (reference.indexes <= 1) use.member = std::move(reference.member);
    use.iterator = reference.iterator;
    return &use;
  }

  void add_uses(Item& item, const tfindex::Item& member, bool in_header = false) {
    // In a nested block it is an argument like any other.
    const bool ordering = !member.is_block() && member.name.text == "depends_on";
    out_.incomplete |= ordering && has_quoted_reference(member.value);
    tfindex::each_reference(member, [&](tfindex::Reference& reference) {
      Use* use = add_use(item, reference);
      if (use == nullptr) return;
      const NodeId value = reference.argument->value;
      const NodeKind kind = tree_.kind(value);
      const bool text_of_parts = kind == NodeKind::Template && tree_.child_count(value) > 1;
      use->direct = !text_of_parts && kind != NodeKind::Object && kind != NodeKind::Tuple && kind != NodeKind::Binary;
      use->in_header = in_header;
      use->ordering = ordering;
    });
  }

  // `depends_on = ["a.b"]` is a deprecated form of a reference.
  bool has_quoted_reference(NodeId node) const {
    for (uint32_t i = 0; i < tree_.child_count(node); ++i)
      if (tree_.kind(node) == NodeKind::Template || has_quoted_reference(tree_.child(node, i))) return true;
    return false;
  }

  Outline& out_;
  const tfindex::Document& document_;
  const hcl::SyntaxTree& tree_;
  std::vector<uint32_t> shape_;  // reused by hash_of()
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
  const tfindex::Document document(out->sources, out->id);
  out->has_syntax_errors = document.has_diagnostics;
  OutlineBuilder(*out, document).run();
  return out;
}

}  // namespace pravo::driver::incremental
