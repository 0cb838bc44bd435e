// What a provider gives back: the result of a resource carries the sensitive marks of its configuration at the same
// paths, as Terraform does, and those of its schema. Ephemeral marks never come out of a managed or data resource;
// everything that an ephemeral resource gives is ephemeral.
#include "ir/schema/builtin_schemas.h"
#include "passes/marks/configured_blocks.h"
#include "passes/marks/mark_transfer.h"

namespace pravo::passes {

MarkTreeId BodyMarks::result(InstId id) {
  const ResourceInfo& info = body_.resources[body_.inst(id).payload];
  if (info.mode == ResourceMode::List) return listed(info);
  const SchemaBlock* schema = find_schema(program_, info, schemas_);
  MarkTreeId result = trees_.without(recorded(body_.operand(id, 0), schema, 0), MarkSet::Ephemeral);
  // Terraform loses the marks of attributes that repeat others (docs/reference/marks.md).
  if (schema != nullptr && schema->any_echo && !trees_.is_clean(result)) {
    for (const SchemaAttribute& attribute : schema->attributes) {
      if (attribute.echo_of.empty()) continue;
      MarkTreeId value = trees_.raw_child(result, FieldKey::name(program_.names->intern(attribute.echo_of)));
      FieldKey key = FieldKey::name(program_.names->intern(attribute.name));
      result = trees_.join(result, trees_.make(MarkSet::None, {{key, value}}, trees_.clean()));
    }
  }
  if (schema != nullptr && schema->any_sensitive)
    result = trees_.join(result, schema_marks(*schema, body_.operand(id, 0), 0));
  if (info.mode == ResourceMode::Ephemeral) result = trees_.with_whole(result, MarkSet::Ephemeral);
  return result;
}

// A list has its arguments as `config`, and objects of the resource type as `data[*].state`.
MarkTreeId BodyMarks::listed(const ResourceInfo& list) {
  auto within = [&](std::string_view name, MarkTreeId tree) {
    return trees_.make(MarkSet::None, {{FieldKey::name(program_.names->intern(name)), tree}}, trees_.clean());
  };
  const MarkTreeId config =
      within("config", recorded(body_.operand(list.inst, 0), find_schema(program_, list, schemas_), 0));
  ResourceInfo resource = list;
  resource.mode = ResourceMode::Managed;
  const SchemaBlock* schema = find_schema(program_, resource, schemas_);
  if (schema == nullptr || !schema->any_sensitive) return config;
  MarkTreeId state = schema_marks(*schema, InstId(), 0);
  for (const SchemaNestedBlock& block : schema->blocks)
    if (block.block.any_sensitive) state = trees_.join(state, within(block.name, trees_.leaf(MarkSet::Sensitive)));
  return trees_.join(config, within("data", trees_.with_each(within("state", state))));
}

// All blocks of a type as the result holds them, from the tree of one.
MarkTreeId BodyMarks::nested(NestingMode nesting, MarkTreeId one) {
  switch (nesting) {
    case NestingMode::Single:
    case NestingMode::Group:
      return one;
    case NestingMode::List:
    case NestingMode::Map:
      return trees_.with_each(one);
    case NestingMode::Set:
      return trees_.deep(one);
  }
  PRAVOC_UNREACHABLE();
}

// The attributes that the schema calls sensitive. Of nested blocks and attributes only those that are written, if only
// as `dynamic`: an object that has none holds no such secret, and nobody should have to hide it.
MarkTreeId BodyMarks::schema_marks(const SchemaBlock& block, InstId config, unsigned depth) {
  auto key = [&](const std::string& name) { return field_key(*program_.names, program_.names->intern(name)); };
  MarkFields fields;
  for (const SchemaAttribute& attribute : block.attributes) {
    if (attribute.sensitive)
      fields.emplace_back(key(attribute.name), trees_.leaf(MarkSet::Sensitive));
    else if (attribute.nested != nullptr && attribute.nested->block.any_sensitive &&
             !is_left_out(program_, body_, attribute, config))
      fields.emplace_back(key(attribute.name), nested(attribute.nested->nesting,
                                                      schema_marks(attribute.nested->block, InstId(), depth + 1)));
  }
  const bool written = config.valid() && body_.inst(config).kind == OpKind::Object && depth < MarkTrees::kMaxDepth;
  std::span<const NameId> names = written ? body_.fields(config) : std::span<const NameId>();
  for (uint32_t i = 0; i < names.size(); ++i) {
    const SchemaNestedBlock* inner = block.block(program_.text(names[i]));
    if (inner == nullptr || !inner->block.any_sensitive) continue;
    MarkTreeId one = trees_.clean();
    for (const ConfiguredBlock& written : configured_blocks(body_, body_.operand(config, i)))
      if (!written.made || facts_.made_blocks)
        one = trees_.join(one, schema_marks(inner->block, written.body, depth + 1));
    fields.emplace_back(key(inner->name), nested(inner->nesting, one));
  }
  return trees_.make(MarkSet::None, std::move(fields), trees_.clean());
}

// The configuration as the result holds it.
MarkTreeId BodyMarks::recorded(InstId config, const SchemaBlock* schema, unsigned depth) {
  if (body_.inst(config).kind != OpKind::Object || depth > MarkTrees::kMaxDepth) return tree(config);
  std::span<const NameId> names = body_.fields(config);
  MarkFields fields;
  for (uint32_t i = 0; i < names.size(); ++i) {
    InstId value = body_.operand(config, i);
    if (trees_.is_clean(tree(value))) continue;
    std::string_view name = program_.text(names[i]);
    MarkTreeId part = tree(value);
    if (body_.inst(value).kind == OpKind::Blocks) {
      part = recorded_blocks(value, schema == nullptr ? nullptr : schema->block_or_form(name), depth + 1);
    } else if (schema != nullptr) {
      const SchemaAttribute* attribute = schema->attribute(name);
      // Also of a write-only one, which is null: what it was given stays sensitive, as in Terraform.
      if (attribute != nullptr) part = trees_.convert(part, type_of(value), attribute->type);
    }
    fields.emplace_back(field_key(*program_.names, names[i]), part);
  }
  return trees_.make(MarkSet::None, std::move(fields), trees_.clean());
}

MarkTreeId BodyMarks::recorded_blocks(InstId blocks, const SchemaNestedBlock* schema, unsigned depth) {
  const SchemaBlock* body = schema == nullptr ? nullptr : &schema->block;
  MarkFields fields;
  MarkTreeId each = trees_.clean();
  std::span<const NameId> spread = body_.fields(blocks);
  bool counted = true;
  for (uint32_t i = 0; i < spread.size(); ++i) {
    InstId block = body_.operand(blocks, i);
    if (spread[i].valid()) {
      counted = false;
      bool loop = body_.inst(block).kind == OpKind::ForList;
      each = trees_.join(
          each, loop ? recorded(body_.operand(yield_of(block, 0), 0), body, depth) : trees_.raw_any_child(tree(block)));
    } else if (counted) {
      fields.emplace_back(index_key(i), recorded(block, body, depth));
    } else {
      each = trees_.join(each, recorded(block, body, depth));
    }
  }
  MarkTreeId list = trees_.make(MarkSet::None, std::move(fields), each);
  list = trees_.join(trees_.own(tree(blocks)), list);
  MarkTreeId one = trees_.join(trees_.own(list), trees_.raw_any_child(list));
  if (schema == nullptr) {
    // Nobody knows whether they come out as a list (`x.b[0].a`) or as one object (`x.b.a`): good for both.
    return trees_.join(list, one);
  }
  return schema->nesting == NestingMode::List ? list : nested(schema->nesting, one);
}

}  // namespace pravo::passes
