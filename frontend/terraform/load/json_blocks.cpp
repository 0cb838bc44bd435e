#include "frontend/terraform/load/json_blocks.h"

#include <algorithm>
#include <iterator>
#include <string>
#include <vector>

#include "frontend/terraform/load/body.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/lower.h"

namespace pravo::load {

namespace {

bool has_block_syntax(const SourceManager& sources, Expr value, bool in_dynamic = false) {
  const hcl::SyntaxTree& tree = *value.tree;
  const hcl::NodeKind kind = tree.kind(value.node);
  if (kind == hcl::NodeKind::ObjectItem) {
    const std::string key = hcl::json_string_text(sources, tree, tree.child(value.node, 0));
    return key == "//" || (in_dynamic && key == "for_each") ||
           has_block_syntax(sources, {&tree, tree.child(value.node, 1)}, in_dynamic || key == "dynamic");
  }
  if (kind != hcl::NodeKind::Object && kind != hcl::NodeKind::Tuple) return false;
  for (uint32_t i = 0; i < tree.child_count(value.node); ++i)
    if (has_block_syntax(sources, {&tree, tree.child(value.node, i)}, in_dynamic)) return true;
  return false;
}

struct JsonBlockResolver {
  const SchemaBlock* schema;
  const SourceManager& sources;
  Names& names;
  Diagnostics& diags;

  Body resolve(const Body& body) const {
    Body out = body;
    out.attributes.clear();
    for (const Attribute& attribute : body.attributes)
      if (!attribute.value.tree->json || !add_blocks(attribute, out)) add_argument(attribute, out);
    for (const Attribute& attribute : body.attributes)
      if (block_type(attribute) != nullptr && is_empty_json_property(attribute) &&
          restore_blocks(attribute.name.id, out))
        diags.emit(attribute.name.range, diag::OverrideIgnored, "an empty list of blocks")
            .help("remove the blocks from the original");
    // Static and dynamic blocks of one type form one list, in source order.
    std::stable_sort(out.blocks.begin(), out.blocks.end(),
                     [](const Block& a, const Block& b) { return a.type.range.begin < b.type.range.begin; });
    return out;
  }

  const SchemaNestedBlock* block_type(const Attribute& property) const {
    return schema == nullptr ? nullptr : schema->block(names.text(property.name.id));
  }

  void add_argument(const Attribute& attribute, Body& out) const {
    const std::string_view name = names.text(attribute.name.id);
    const bool known = schema != nullptr && schema->attribute(name) != nullptr;
    if (const Attribute* first = known ? out.find(attribute.name.id) : nullptr)
      diags.emit(attribute.name.range, diag::DuplicateArgument, name).note(first->name.range, "first set here");
    out.attributes.push_back(attribute);
  }

  // False if the property is an argument.
  bool add_blocks(const Attribute& property, Body& out) const {
    const SchemaNestedBlock* nested = block_type(property);
    JsonBlockType type;
    if (nested != nullptr)
      type = {nested->nesting == NestingMode::Map, nested->block.keys.find("dynamic") == KeySet::npos};
    else if (schema != nullptr || !has_block_syntax(sources, property.value))
      return false;
    Diagnostics faults;
    std::vector<Block> blocks = read_json_blocks(sources, names, faults, property, type);
    if (nested == nullptr && faults.has_errors()) return false;
    for (const Diagnostic& fault : faults.all()) {
      if (fault.kind == diag::JsonShape.kind)
        diags.emit(fault.range, diag::BlockShape, names.text(property.name.id));
      else
        diags.add(fault);
    }
    std::ranges::move(blocks, std::back_inserter(out.blocks));
    return true;
  }

  // An override without blocks of a type leaves the original ones. False if that adds none.
  bool restore_blocks(NameId type, Body& out) const {
    const auto has_type = [&](const Block& block) { return generated_type(block, names) == type; };
    if (std::ranges::any_of(out.blocks, has_type)) return false;
    for (const Body* original = out.original.get(); original != nullptr; original = original->original.get()) {
      std::ranges::copy_if(original->blocks, std::back_inserter(out.blocks), has_type);
      for (const Attribute& property : original->attributes)
        if (property.name.id == type && property.value.tree->json) add_blocks(property, out);
      if (std::ranges::any_of(out.blocks, has_type)) return true;
    }
    return false;
  }
};

}  // namespace

Body resolve_json_blocks(const Body& body, const SchemaBlock* schema, const SourceManager& sources, Names& names,
                         Diagnostics& diags) {
  return JsonBlockResolver{schema, sources, names, diags}.resolve(body);
}

NameId generated_type(const Block& block, const Names& names) {
  return !block.labels.empty() && names.text(block.type.id) == "dynamic" ? block.labels[0].id : block.type.id;
}

bool is_empty_json_property(const Attribute& attribute) {
  const auto& [tree, node] = attribute.value;
  return tree->json && (tree->kind(node) == hcl::NodeKind::Null ||
                        (tree->kind(node) == hcl::NodeKind::Tuple && tree->child_count(node) == 0));
}

}  // namespace pravo::load
