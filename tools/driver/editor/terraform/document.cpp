#include "tools/driver/editor/terraform/document.h"

#include <algorithm>
#include <utility>

#include "frontend/hcl/parse.h"
#include "frontend/terraform/load/file_names.h"
#include "ir/base/unicode.h"
#include "ir/diagnostics/diagnostics.h"

namespace pravo::driver::editor::terraform {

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
    const uint32_t last = tree.child_count(node) - 1;
    if (tree.kind(node) == NodeKind::Attribute) {
      item.value = tree.child(node, last);
      continue;
    }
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
      return add_json_blocks(document, property, std::move(item), row->labels.size(), nested_schema(schema, key.text),
                             items);
    item.span = document.span(property);
    item.header = key.span;
    item.value = document.tree.child(property, 1);
    items.push_back(std::move(item));
  });
  return items;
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
  if (ends(".tfquery.hcl", "terragrunt.hcl")) return FileKind::Foreign;
  return FileKind::Other;
}

const Item* Item::argument(std::string_view wanted) const {
  for (const Item& item : items)
    if (!item.is_block() && item.name.text == wanted) return &item;
  return nullptr;
}

Document::Document(std::string file_path, std::string content) : path(std::move(file_path)), kind(file_kind(path)) {
  const FileId file = sources.add(path, std::move(content), true);
  if (kind == FileKind::Foreign || kind == FileKind::Other) return;
  Diagnostics diags;
  if (path.ends_with(".json")) {
    tree = hcl::parse_json(sources, file, diags,
                           kind == FileKind::Variables ? hcl::JsonStrings::Literal : hcl::JsonStrings::Templates);
    items = json_items(*this, tree.root, file_schema(kind));
  } else {
    tree = hcl::parse_native(sources, file, diags);
    items = native_items(*this, tree.root);
  }
  for (const Diagnostic& diagnostic : diags.all())
    if (diagnostic.severity == Severity::Error && !first_error) first_error = diagnostic.range.begin;
}

std::optional<Word> Document::word(NodeId node) const {
  Word result{"", span(node)};
  if (!hcl::literal_text(sources, tree, node, &result.text)) return std::nullopt;
  if (!is_surely_normal(result.text)) result.text = normalize_nfc(result.text);
  if (tree.kind(node) != NodeKind::Template) return result;
  const uint32_t parts = tree.child_count(node);
  if (parts > 0)
    result.span = {span(tree.child(node, 0)).begin, span(tree.child(node, parts - 1)).end};
  else
    result.span.begin = result.span.end = std::min(result.span.begin + 1, result.span.end);
  return result;
}

std::optional<Word> Document::literal(const Item& block, std::string_view argument) const {
  const Item* item = block.argument(argument);
  if (item == nullptr || tree.kind(item->value) != NodeKind::Template) return std::nullopt;
  return word(item->value);
}

bool Document::is_override() const { return kind == FileKind::Configuration && load::is_override_name(path); }

const load::BodySchema* file_schema(FileKind kind) {
  if (kind == FileKind::Configuration) return &load::schema::kFile;
  if (kind == FileKind::Test) return &load::schema::kTestFile;
  return kind == FileKind::Mock ? &load::schema::kMockData : nullptr;
}

const load::BlockRow* find_block_row(const load::BodySchema* schema, std::string_view type) {
  if (schema == nullptr) return nullptr;
  for (const load::BlockRow& row : schema->blocks)
    if (row.name == type) return &row;
  return nullptr;
}

const load::BodySchema* nested_schema(const load::BodySchema* parent, std::string_view type) {
  namespace schema = load::schema;
  const load::BlockRow* row = find_block_row(parent, type);
  if (row == nullptr || row->presence == load::Presence::Reserved) return nullptr;
  if (parent == &schema::kRemoved && type == "lifecycle") return &schema::kRemovedLifecycle;
  if (parent == &schema::kModule && type == "lifecycle") return &schema::kModuleLifecycle;
  if (parent == &schema::kTestRun && type == "module") return &schema::kTestModule;
  static constexpr std::pair<std::string_view, const load::BodySchema*> kBlocks[] = {
      {"action", &schema::kAction},
      {"action_trigger", &schema::kActionTrigger},
      {"assert", &schema::kCheckRule},
      {"check", &schema::kCheck},
      {"data", &schema::kData},
      {"ephemeral", &schema::kEphemeral},
      {"import", &schema::kImport},
      {"language", &schema::kLanguage},
      {"lifecycle", &schema::kLifecycle},
      {"mock_data", &schema::kMock},
      {"mock_provider", &schema::kMockProvider},
      {"mock_resource", &schema::kMock},
      {"module", &schema::kModule},
      {"moved", &schema::kMoved},
      {"output", &schema::kOutput},
      {"override_data", &schema::kOverride},
      {"override_module", &schema::kOverrideModule},
      {"override_resource", &schema::kOverride},
      {"plan_options", &schema::kTestPlanOptions},
      {"postcondition", &schema::kCheckRule},
      {"precondition", &schema::kCheckRule},
      {"provider", &schema::kProvider},
      {"provisioner", &schema::kProvisioner},
      {"removed", &schema::kRemoved},
      {"resource", &schema::kResource},
      {"run", &schema::kTestRun},
      {"terraform", &schema::kTerraform},
      {"test", &schema::kTestSettings},
      {"validation", &schema::kCheckRule},
      {"variable", &schema::kVariable},
  };
  for (const auto& [name, nested] : kBlocks)
    if (name == type) return nested;
  return nullptr;
}

}  // namespace pravo::driver::editor::terraform
