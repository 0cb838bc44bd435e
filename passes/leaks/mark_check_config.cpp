// The configuration of managed resources and data sources: what is in it is stored, but for write-only attributes.
#include <optional>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>

#include "ir/diagnostics/actions.h"
#include "ir/diagnostics/passes.h"
#include "ir/schema/schema_index.h"
#include "passes/analysis/config_walk.h"
#include "passes/analysis/write_only.h"
#include "passes/leaks/indexed_arguments.h"
#include "passes/leaks/mark_sinks.h"

namespace pravo::passes {

void MarkChecker::resource(ModuleId module, InstId id) {
  const ModuleBody& body = this->body(module);
  InstId config = body.operand(id, 0);
  if (!ephemeral(module, config)) return;
  const ResourceInfo& info = body.resources[body.inst(id).payload];
  block(module, info, config, find_schema(program_, info, schemas_), "", 0);
}

// Deeper nested blocks than anyone writes are looked at as one attribute.
static constexpr unsigned kMaxBlockDepth = 200;

void MarkChecker::block(ModuleId module, const ResourceInfo& info, InstId config, const SchemaBlock* schema,
                        const std::string& path, unsigned depth) {
  const ModuleBody& body = this->body(module);
  if (body.inst(config).kind != OpKind::Object) return;
  std::span<const NameId> names = body.fields(config);
  for (uint32_t i = 0; i < names.size(); ++i) {
    InstId value = body.operand(config, i);
    if (!ephemeral(module, value)) continue;
    if (body.inst(value).kind != OpKind::Blocks || depth == kMaxBlockDepth) {
      attribute(module, info, config, i, schema, path);
      continue;
    }
    std::string_view name = program_.text(names[i]);
    const SchemaNestedBlock* nested = schema == nullptr ? nullptr : schema->block_or_form(name);
    std::string inner = fmt::format("{}{}.", path, name);
    std::span<const NameId> spread = body.fields(value);
    for (uint32_t b = 0; b < spread.size(); ++b) {
      InstId content = body.operand(value, b);
      // The for_each of a dynamic block is a place of its own (UseKind::BlockExpand).
      if (spread[b].valid() && body.inst(content).kind == OpKind::ForList)
        content = body.operand(body.region(RegionId(body.inst(content).payload)).yield, 0);
      block(module, info, content, nested == nullptr ? nullptr : &nested->block, inner, depth + 1);
    }
  }
}

namespace {

struct DynamicBlock {
  InstId content;
  const SchemaBlock* schema = nullptr;
  std::string path;
};

// The `dynamic` block in a configuration that has its for_each where `use` says.
std::optional<DynamicBlock> find_dynamic(const Program& program, const ModuleBody& body, InstId config,
                                         const SchemaBlock* schema, InstId use, const std::string& path = "",
                                         unsigned depth = 0) {
  if (body.inst(config).kind != OpKind::Object || depth > kMaxBlockDepth) return std::nullopt;
  std::span<const NameId> names = body.fields(config);
  for (uint32_t i = 0; i < names.size(); ++i) {
    InstId blocks = body.operand(config, i);
    if (body.inst(blocks).kind != OpKind::Blocks) continue;
    std::string_view name = program.text(names[i]);
    const SchemaNestedBlock* nested = schema == nullptr ? nullptr : schema->block_or_form(name);
    const SchemaBlock* inner = nested == nullptr ? nullptr : &nested->block;
    std::string inner_path = fmt::format("{}{}.", path, name);
    for (uint32_t b = 0; b < body.inst(blocks).operand_count; ++b) {
      InstId content = body.operand(blocks, b);
      if (body.fields(blocks)[b].valid() && body.inst(content).kind == OpKind::ForList) {
        InstId loop = content;
        content = body.operand(body.region(RegionId(body.inst(loop).payload)).yield, 0);
        if (body.operand(loop, 0) == body.operand(use, 0) && body.use_range(loop, 0) == body.use_range(use, 0))
          return DynamicBlock{content, inner, inner_path};
      }
      if (auto found = find_dynamic(program, body, content, inner, use, inner_path, depth + 1)) return found;
    }
  }
  return std::nullopt;
}

// Empty if neither the provider's schema nor the index has a write-only counterpart of the argument.
std::string write_only_advice(const Program& program, const ResourceInfo& info, SchemaSource* installed,
                              const std::string& path, std::string_view name) {
  IndexedSchemas schemas(installed);
  const SchemaBlock* block = find_schema(program, info, &schemas);
  llvm::SmallVector<llvm::StringRef> steps;
  llvm::SplitString(path, steps, ".");
  for (const std::string_view step : steps) {
    const SchemaNestedBlock* nested = block == nullptr ? nullptr : block->block_or_form(step);
    block = nested == nullptr ? nullptr : &nested->block;
  }
  const SchemaAttribute* write_only = block == nullptr ? nullptr : write_only_counterpart(*block, name);
  if (write_only == nullptr) return {};
  std::string out = fmt::format("use the write-only argument `{}`, which is not stored", write_only->name);
  if (const SchemaAttribute* version = version_argument(*block, write_only->name))
    out += fmt::format(", and set `{}`; raise that version to send a new value", version->name);
  const std::string release = schemas.release(info.provider_address);
  return release.empty() ? out : fmt::format("{} (as of {})", out, release);
}

}  // namespace

MarkChecker::WriteOnly MarkChecker::judge_write_only(const ResourceInfo& info, const SchemaBlock* schema,
                                                     const std::string& path, std::string_view name) const {
  const bool assumed = is_assumed_write_only(schema, name);
  if (schema != nullptr && !assumed) return is_write_only(schema, name) ? WriteOnly::Yes : WriteOnly::No;
  // A run has the provider's own word.
  const IndexedArgument indexed =
      runs_next_ ? IndexedArgument::Other : find_indexed_argument(program_, info, path + std::string(name), schemas_);
  if (indexed == IndexedArgument::WriteOnly) return WriteOnly::Yes;
  if (!assumed) return WriteOnly::No;
  return indexed == IndexedArgument::Missing ? WriteOnly::Doubted : WriteOnly::Assumed;
}

// Whether the blocks that a for_each makes have nothing but write-only arguments, so that no more is recorded of the
// collection than how many there were.
bool MarkChecker::makes_only_write_only(ModuleId module, InstId use) {
  const ModuleBody& body = this->body(module);
  const InstId target(body.inst(use).payload);
  if (!target.valid() || body.inst(target).kind != OpKind::Resource) return false;
  const ResourceInfo& info = body.resources[body.inst(target).payload];
  std::optional<DynamicBlock> made =
      find_dynamic(program_, body, body.operand(target, 0), find_schema(program_, info, schemas_), use);
  if (!made) return false;
  bool only = true;
  std::vector<std::string> assumed;
  auto look = [&](InstId object, uint32_t field, const SchemaBlock* schema, const std::string& path) {
    std::string_view name = program_.text(body.fields(object)[field]);
    const WriteOnly verdict = judge_write_only(info, schema, path, name);
    only &= verdict != WriteOnly::No;
    if (verdict == WriteOnly::Assumed) assumed.push_back(fmt::format("{}{}", path, name));
  };
  only &= for_each_argument(
      program_, body, made->content, made->schema, [](InstId) { return true; }, look, made->path);
  if (only)
    for (const std::string& path : assumed)
      diags_.emit(body.use_range(use, 0), diag::AssumedWriteOnly, path, program_.text(info.type))
          .address(explainer_.address_prefix(kAnyCall, module) + resource_address(program_, info));
  return only;
}

// Whether nested attributes, or blocks that are given as a value, have an ephemeral mark where nothing takes one.
bool MarkChecker::refused(MarkTreeId tree, const SchemaBlock& block, NestingMode nesting) const {
  const MarkTrees& trees = facts_.trees;
  if (!trees.has(tree, MarkSet::Ephemeral)) return false;
  if (trees.has_own(tree, MarkSet::Ephemeral)) return true;
  auto inside = [&](MarkTreeId one) {
    if (trees.has_own(one, MarkSet::Ephemeral)) return true;
    const MarkNode& node = trees[one];
    if (trees.has(node.each, MarkSet::Ephemeral)) return true;
    for (const auto& [key, child] : node.fields) {
      if (!trees.has(child, MarkSet::Ephemeral)) continue;
      if (key.is_index() || !accepted(child, block, program_.text(key.name()))) return true;
    }
    return false;
  };
  switch (nesting) {
    case NestingMode::Single:
    case NestingMode::Group:
      return inside(tree);
    case NestingMode::List:
    case NestingMode::Set:
    case NestingMode::Map:
      break;
  }
  if (inside(trees[tree].each)) return true;
  for (const auto& [key, child] : trees[tree].fields)
    if (inside(child)) return true;
  return false;
}

// Whether the ephemeral marks of an argument are all at or below write-only attributes.
bool MarkChecker::accepted(MarkTreeId tree, const SchemaBlock& schema, std::string_view name) const {
  if (const SchemaNestedBlock* nested = schema.block(name))
    return nested->block.any_write_only && !refused(tree, nested->block, nested->nesting);
  const SchemaAttribute* attribute = schema.attribute(name);
  if (attribute == nullptr) return false;
  const SchemaObject* nested = attribute->nested.get();
  return attribute->write_only ||
         (nested != nullptr && nested->block.any_write_only && !refused(tree, nested->block, nested->nesting));
}

void MarkChecker::attribute(ModuleId module, const ResourceInfo& info, InstId config, uint32_t field,
                            const SchemaBlock* schema, const std::string& path) {
  const ModuleBody& body = this->body(module);
  std::string_view name = program_.text(body.fields(config)[field]);
  InstId value = body.operand(config, field);
  std::string address = resource_address(program_, info);
  Leak leak;
  leak.module = module;
  leak.inst = value;
  leak.range = body.use_range(config, field);
  leak.address = address;
  std::string attribute_path = fmt::format("{}{}", path, name);
  if (is_store_input(info, path, name)) {
    leak.arrives = fmt::format("into attribute `{}` of `{}`", attribute_path, address);
    return report(std::move(leak), diag::EphemeralStored, fmt::format("{}.store", address));
  }
  if (schema != nullptr && accepted(tree(module, value), *schema, name)) return;
  const WriteOnly verdict = judge_write_only(info, schema, path, name);
  if (verdict == WriteOnly::Assumed)
    diags_.emit(leak.range, diag::AssumedWriteOnly, attribute_path, program_.text(info.type))
        .address(explainer_.address_prefix(kAnyCall, module) + address);
  if (verdict != WriteOnly::No) return;
  // Where only one part of the value is ephemeral, say which.
  std::vector<Demand> places = find_places(facts_.trees, tree(module, value), MarkSet::Ephemeral, 2);
  if (places.size() == 1) attribute_path += place_text(places[0], *program_.names);
  leak.place = fmt::format("{}.{}", address, attribute_path);
  leak.arrives = fmt::format("into attribute `{}` of `{}`", attribute_path, address);
  leak.help = write_only_advice(program_, info, schemas_, path, name);
  if (leak.help.empty() && schema == nullptr &&
      (info.mode == ResourceMode::Managed || info.mode == ResourceMode::Action))
    leak.help = fmt::format(
        "the schema of `{}` is not available, so only names that end in `_wo` are assumed to be write-only, although "
        "some providers use other names; run `pravoc init` to check against the provider's schema",
        program_.text(info.type));
  if (info.mode == ResourceMode::Data)
    report(std::move(leak), diag::EphemeralInData, attribute_path);
  else if (info.mode == ResourceMode::Action)
    report(std::move(leak), diag::EphemeralInAction, fmt::format("argument `{}` of `{}`", attribute_path, address));
  else
    report(std::move(leak), diag::EphemeralInResource, attribute_path);
}

}  // namespace pravo::passes
