#include "frontend/terraform/index/document.h"

#include <algorithm>
#include <utility>

#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/file_names.h"
#include "ir/base/unicode.h"
#include "ir/diagnostics/diagnostics.h"

namespace pravo::tfindex {

namespace {

using hcl::NodeId;
using hcl::NodeKind;

std::vector<Item> native_items(const Document& document, NodeId body) {
  const hcl::SyntaxTree& tree = document.tree;
  std::vector<Item> items;
  items.reserve(tree.child_count(body));
  for (uint32_t i = 0; i < tree.child_count(body); ++i) {
    const NodeId node = tree.child(body, i);
    if (tree.kind(node) != NodeKind::Attribute && tree.kind(node) != NodeKind::Block) continue;
    std::optional<Word> name = document.word(tree.child(node, 0));
    if (!name) continue;
    Item& item = items.emplace_back();
    item.header = name->span;
    item.name = std::move(*name);
    item.span = document.span(node);
    item.node = node;
    const uint32_t last = tree.child_count(node) - 1;
    if (tree.kind(node) == NodeKind::Attribute) {
      item.value = tree.child(node, last);
      continue;
    }
    item.labels.reserve(last - 1);
    for (uint32_t label = 1; label < last; ++label) {
      const Span span = document.span(tree.child(node, label));
      item.labels.push_back(document.word(tree.child(node, label)).value_or(Word{"", span}));
      item.header.end = span.end;
    }
    if (tree.kind(tree.child(node, last)) == NodeKind::Body)
      item.items = native_items(document, tree.child(node, last));
  }
  return items;
}

// Calls `visit` for each property of an object, or of the objects in an array.
template <class Visit>
void each_property(const Document& document, NodeId node, const Visit& visit) {
  const hcl::SyntaxTree& tree = document.tree;
  for (uint32_t i = 0; i < tree.child_count(node); ++i) {
    const NodeId child = tree.child(node, i);
    if (tree.kind(child) == NodeKind::Object) each_property(document, child, visit);
    if (tree.kind(child) != NodeKind::ObjectItem) continue;
    if (auto key = document.word(tree.child(child, 0)); key && key->text != "//") visit(*key, child);
  }
}

std::vector<Item> json_items(const Document& document, NodeId body, const load::BodySchema* schema);

// `block` has the labels of the properties around `property`.
void add_json_blocks(const Document& document, NodeId property, Item block, size_t labels,
                     const load::BodySchema* schema, std::vector<Item>& out) {
  const NodeId value = document.tree.child(property, 1);
  if (block.labels.size() < labels) {
    each_property(document, value, [&](const Word& key, NodeId inner) {
      Item labelled = block;
      labelled.labels.push_back(key);
      add_json_blocks(document, inner, std::move(labelled), labels, schema, out);
    });
    return;
  }
  block.span = document.span(property);
  block.header = document.span(document.tree.child(property, 0));
  const bool several = document.tree.kind(value) == NodeKind::Tuple;
  for (uint32_t i = 0; i < (several ? document.tree.child_count(value) : 1); ++i) {
    block.items = json_items(document, several ? document.tree.child(value, i) : value, schema);
    out.push_back(block);
  }
}

// Nested blocks that only a provider's schema can tell from arguments become arguments.
std::vector<Item> json_items(const Document& document, NodeId body, const load::BodySchema* schema) {
  std::vector<Item> items;
  each_property(document, body, [&](const Word& key, NodeId property) {
    Item item;
    item.name = key;
    if (const load::BlockRow* row = find_block_row(schema, key.text))
      return add_json_blocks(document, property, std::move(item), row->labels.size(), row->body, items);
    item.span = document.span(property);
    item.header = key.span;
    item.value = document.tree.child(property, 1);
    items.push_back(std::move(item));
  });
  return items;
}

void link_items(std::vector<Item>& items, const Document& document, const Item* parent) {
  for (Item& item : items) {
    item.document = &document;
    item.parent = parent;
    link_items(item.items, document, &item);
  }
}

}  // namespace

std::string_view file_name(std::string_view path) { return path.substr(path.rfind('/') + 1); }

FileKind file_kind(std::string_view path) {
  const std::string_view name = file_name(path);
  auto ends = [&](auto... suffixes) { return (name.ends_with(suffixes) || ...); };
  if (ends(".tfvars", ".tfvars.json")) return FileKind::Variables;
  if (name.starts_with('.')) return FileKind::Other;
  if (load::is_configuration_name(name)) return FileKind::Configuration;
  if (load::is_test_name(name)) return FileKind::Test;
  if (ends(".tfmock.hcl", ".tfmock.json")) return FileKind::Mock;
  if (ends(".tfquery.hcl", load::kUnitFile)) return FileKind::Foreign;
  return FileKind::Other;
}

bool is_automatic_variable_file(std::string_view path) {
  const std::string_view name = load::without_json_suffix(file_name(path));
  return name == "terraform.tfvars" || name.ends_with(".auto.tfvars");
}

const Item* Item::argument(std::string_view wanted) const {
  for (const Item& item : items)
    if (!item.is_block() && item.name.text == wanted) return &item;
  return nullptr;
}

std::optional<Word> Item::literal(std::string_view wanted) const {
  const Item* item = argument(wanted);
  if (item == nullptr || document->tree.kind(item->value) != NodeKind::Template) return std::nullopt;
  return document->word(item->value);
}

SourceRange Item::range() const { return {document->tree.file, span.begin, span.end}; }

const Item* find_item(const Item* block, std::string_view name) {
  if (block == nullptr) return nullptr;
  for (const Item& item : block->items)
    if (item.name.text == name) return &item;
  return nullptr;
}

const Item* item_at(const std::vector<Item>& items, uint32_t offset) {
  const auto at = std::ranges::partition_point(items, [&](const Item& item) { return item.span.end <= offset; });
  return at != items.end() && at->span.begin <= offset ? &*at : nullptr;
}

Document::Document(std::string file_path, std::string content)
    : path(std::move(file_path)), kind(file_kind(path)), sources(own_sources_) {
  parse(own_sources_.add(path, std::move(content), true), path.ends_with(".json"));
}

Document::Document(const SourceManager& all, FileId id)
    : path(all.name(id)), kind(FileKind::Configuration), sources(all) {
  parse(id, false);
}

void Document::parse(FileId file, bool json) {
  text_ = sources.text(file);
  tree.file = file;
  if (kind == FileKind::Foreign || kind == FileKind::Other) return;
  Diagnostics diags;
  if (json) {
    tree = hcl::parse_json(sources, file, diags,
                           kind == FileKind::Variables ? hcl::JsonStrings::Literal : hcl::JsonStrings::Templates);
    items = json_items(*this, tree.root, file_schema(kind));
  } else {
    tree = hcl::parse_native(sources, file, diags);
    items = native_items(*this, tree.root);
  }
  link_items(items, *this, nullptr);
  has_diagnostics = !diags.empty();
  for (const Diagnostic& diagnostic : diags.all())
    if (diagnostic.severity == Severity::Error && !first_error) first_error = diagnostic.range.begin;
}

std::vector<std::pair<NodeId, NodeId>> Document::pairs(NodeId object) const {
  std::vector<std::pair<NodeId, NodeId>> out;
  for (uint32_t i = 0; i < tree.child_count(object); ++i)
    if (const NodeId pair = tree.child(object, i); tree.kind(pair) == NodeKind::ObjectItem)
      out.emplace_back(tree.child(pair, 0), tree.child(pair, 1));
  return out;
}

Word Document::spelling(NodeId node) const { return word(node).value_or(Word{std::string(text(node)), span(node)}); }

std::optional<Word> Document::word(NodeId node) const {
  Word result{"", span(node)};
  if (const auto plain = hcl::plain_string(sources, tree, node))
    result.text = *plain;
  else if (!hcl::literal_text(sources, tree, node, &result.text))
    return std::nullopt;
  if (!is_surely_normal(result.text)) result.text = normalize_nfc(result.text);
  if (tree.kind(node) != NodeKind::Template) return result;
  const uint32_t parts = tree.child_count(node);
  if (parts > 0)
    result.span = {span(tree.child(node, 0)).begin, span(tree.child(node, parts - 1)).end};
  else
    result.span.begin = result.span.end = std::min(result.span.begin + 1, result.span.end);
  return result;
}

bool Document::is_override() const { return kind == FileKind::Configuration && load::is_override_name(path); }

const load::BodySchema* file_schema(FileKind kind) {
  if (kind == FileKind::Configuration) return &load::schema::kFile;
  if (kind == FileKind::Test) return &load::schema::kTestFile;
  return kind == FileKind::Mock ? &load::schema::kMockData : nullptr;
}

const load::ArgumentRow* find_argument_row(const load::BodySchema* schema, std::string_view name) {
  if (schema == nullptr) return nullptr;
  for (const load::ArgumentRow& row : schema->arguments)
    if (row.name == name && row.presence != load::Presence::Reserved) return &row;
  return nullptr;
}

const load::BlockRow* find_block_row(const load::BodySchema* schema, std::string_view type) {
  if (schema == nullptr) return nullptr;
  for (const load::BlockRow& row : schema->blocks)
    if (row.name == type) return &row;
  return nullptr;
}

}  // namespace pravo::tfindex
