#include "passes/lint/deprecated_values.h"

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "ir/functions/functions.h"
#include "ir/program/walk.h"
#include "passes/analysis/resource_schemas.h"

namespace pravo::passes {

namespace {

// Values that are built of each other could double both with every step.
constexpr size_t kMaxDeprecatedParts = 256;
constexpr size_t kMaxDeprecatedDepth = 16;

void add_part(DeprecatedParts& out, DeprecatedPart part) {
  if (out.size() == kMaxDeprecatedParts || part.path.size() > kMaxDeprecatedDepth) return;
  auto same = [&](const DeprecatedPart& other) {
    return other.address == part.address && other.path == part.path && other.schema == part.schema;
  };
  if (std::ranges::none_of(out, same)) out.push_back(std::move(part));
}

void add_all_parts(DeprecatedParts& out, const DeprecatedParts& parts) {
  for (const DeprecatedPart& part : parts) add_part(out, part);
}

void add_own_parts(DeprecatedParts& out, const DeprecatedParts& parts) {
  for (const DeprecatedPart& part : parts)
    if (part.is_own()) add_part(out, part);
}

void add_nested_parts(DeprecatedParts& out, const DeprecatedParts& parts, std::string_view step) {
  for (DeprecatedPart part : parts) {
    part.path.insert(part.path.begin(), std::string(step));
    add_part(out, std::move(part));
  }
}

// What is computed from the whole of a value is deprecated if any part is.
void add_mixed_parts(DeprecatedParts& out, const DeprecatedParts& parts) {
  for (const DeprecatedPart& whole : parts)
    for (DeprecatedPart part : whole.schema != nullptr ? deprecated_members(whole) : DeprecatedParts{whole}) {
      part.path.clear();
      add_part(out, std::move(part));
    }
}

// The attribute or nested block `name` of an object that has a schema.
std::optional<DeprecatedPart> schema_member(const DeprecatedPart& object, std::string_view name) {
  const SchemaAttribute* attribute = object.schema->attribute(name);
  const SchemaNestedBlock* block = attribute == nullptr ? object.schema->block(name) : nullptr;
  const bool deprecated = attribute != nullptr ? attribute->deprecated : block != nullptr && block->block.deprecated;
  if (!deprecated && block == nullptr && (attribute == nullptr || attribute->nested == nullptr)) return std::nullopt;
  DeprecatedPart member;
  member.module = object.module;
  member.address = fmt::format("{}.{}", object.address, name);
  if (deprecated) {
    member.advice = block != nullptr ? block->block.deprecation_message : attribute->deprecation_message;
    return member;
  }
  member.schema = block != nullptr ? &block->block : &attribute->nested->block;
  const NestingMode nesting = block != nullptr ? block->nesting : attribute->nested->nesting;
  if (nesting != NestingMode::Single && nesting != NestingMode::Group) member.path.emplace_back();
  return member;
}

enum class Selection : uint8_t {
  Named,    // the element with a known key
  Unknown,  // one element, which need not be a deprecated one
  Each,     // every element in turn
};

DeprecatedParts selected_parts(const DeprecatedParts& parts, Selection selection, std::string_view key = {}) {
  DeprecatedParts out;
  for (const DeprecatedPart& part : parts) {
    if (part.is_own()) {
      // A loop reports its collection once, not with each element.
      if (selection != Selection::Each) add_part(out, part);
    } else if (part.path.empty()) {
      if (selection != Selection::Named) continue;
      if (std::optional<DeprecatedPart> member = schema_member(part, key)) add_part(out, *std::move(member));
    } else if (part.path.front().empty() || selection == Selection::Each || part.path.front() == key) {
      DeprecatedPart inner = part;
      inner.path.erase(inner.path.begin());
      add_part(out, std::move(inner));
    }
  }
  return out;
}

// The elements of a collection under other keys.
void add_moved_parts(DeprecatedParts& out, const DeprecatedParts& parts) {
  add_own_parts(out, parts);
  add_nested_parts(out, selected_parts(parts, Selection::Each), {});
}

// Empty unless it is a constant string or number.
std::string constant_step(const ModuleBody& body, InstId key) {
  if (body.inst(key).kind != OpKind::Const) return {};
  const Value& value = body.constant(key);
  if (value.kind() == ValueKind::Number) return value.as_number().to_string();
  return value.kind() == ValueKind::String ? std::string(value.as_string()) : std::string();
}

}  // namespace

DeprecatedParts deprecated_members(const DeprecatedPart& object) {
  DeprecatedParts out;
  for (const SchemaAttribute& attribute : object.schema->attributes)
    if (attribute.deprecated) out.push_back(*schema_member(object, attribute.name));
  for (const SchemaNestedBlock& block : object.schema->blocks)
    if (block.block.deprecated) out.push_back(*schema_member(object, block.name));
  return out;
}

DeprecatedValues::DeprecatedValues(const Program& program, const ModuleIndex& modules, ModuleId module,
                                   SchemaSource* schemas, llvm::DenseMap<uint32_t, DeprecatedParts> arguments)
    : program_(program),
      modules_(modules),
      module_(module),
      body_(program.body(module)),
      schemas_(schemas),
      parts_(std::move(arguments)),
      progress_(body_.insts.size(), Progress::New) {}

const DeprecatedParts& DeprecatedValues::known(InstId value) const {
  static const DeprecatedParts none;
  const auto found = parts_.find(value.index);
  return found == parts_.end() ? none : found->second;
}

// Without recursion, since a chain of local values may be of any length.
const DeprecatedParts& DeprecatedValues::of(InstId value) {
  llvm::SmallVector<InstId, 32> stack{value};
  while (!stack.empty()) {
    const InstId id = stack.back();
    Progress& progress = progress_[id.index];
    if (progress == Progress::New) {
      progress = Progress::Open;
      for (const InstId input : inputs(id))
        if (progress_[input.index] == Progress::New && body_.inst(input).kind != OpKind::Const) stack.push_back(input);
      continue;
    }
    stack.pop_back();
    if (std::exchange(progress, Progress::Done) == Progress::Done) continue;
    if (DeprecatedParts parts = compute(id); !parts.empty()) parts_[id.index] = std::move(parts);
  }
  return known(value);
}

llvm::SmallVector<InstId, 8> DeprecatedValues::inputs(InstId id) const {
  const OpKind kind = body_.inst(id).kind;
  llvm::SmallVector<InstId, 8> out;
  if (op_info(kind).payload == PayloadKind::Resource || kind == OpKind::ModuleOut || kind == OpKind::Key) return out;
  if (kind == OpKind::Each) return {body_.operand(body_.operand(id, 0), 0)};
  for (const uint32_t index : body_.operand_indexes(id)) out.emplace_back(index);
  const RegionRange regions = regions_of(body_, id);
  for (uint32_t i = 0; i < regions.count; ++i)
    for (const uint32_t index : body_.operand_indexes(body_.region(regions[i]).yield)) out.emplace_back(index);
  return out;
}

DeprecatedParts DeprecatedValues::compute(InstId id) const {
  const Inst& inst = body_.inst(id);
  if (op_info(inst.kind).payload == PayloadKind::Resource) return of_resource(id);
  if (inst.kind == OpKind::ModuleOut) return of_output(id);
  if (parts_.empty()) return {};
  DeprecatedParts out;
  switch (inst.kind) {
    case OpKind::Local:
      // Its own deprecation is reported at the local value.
      out = operand(id, 0);
      std::erase_if(out, [](const DeprecatedPart& part) { return part.is_own(); });
      return out;
    case OpKind::Attr:
      return selected_parts(operand(id, 0), Selection::Named, program_.text(NameId(inst.payload)));
    case OpKind::Index:
      return indexed(id);
    case OpKind::Each: {
      const InstId owner = body_.operand(id, 0);
      return selected_parts(operand(owner, 0), Selection::Each);
    }
    case OpKind::Collect:
      add_nested_parts(out, operand(id, 0), {});
      return out;
    case OpKind::At:
    case OpKind::Convert:
    case PRAVO_OPS_IN(Marks):
      return operand(id, 0);
    case OpKind::Call:
      return of_call(id);
    case PRAVO_OPS_IN(Structure):
      return of_constructor(id);
    case OpKind::Splat:
    case OpKind::Cond:
    case OpKind::ForList:
    case OpKind::ForObject:
      return of_regions(id);
    case OpKind::Binary:
    case OpKind::ProviderCall:
    case PRAVO_OPS_IN(Plain):
      return own_of_operands(id);
    default:
      return out;
  }
}

DeprecatedParts DeprecatedValues::of_resource(InstId id) const {
  const ResourceInfo& info = *resource_of(body_, id);
  const SchemaBlock* schema = find_schema(program_, info, schemas_);
  if (schema == nullptr) return {};
  auto may_be_deprecated = [](const SchemaAttribute& attribute) { return attribute.deprecated || attribute.nested; };
  if (!schema->deprecated && schema->blocks.empty() && std::ranges::none_of(schema->attributes, may_be_deprecated))
    return {};
  DeprecatedPart part;
  part.module = module_;
  part.address = resource_address(program_, info);
  if (schema->deprecated)
    part.advice = schema->deprecation_message;
  else
    part.schema = schema;
  return {std::move(part)};
}

DeprecatedParts DeprecatedValues::of_output(InstId id) const {
  const ModuleCallInfo& call = *call_of(body_, body_.operand(id, 0));
  const NameId name(body_.inst(id).payload);
  const uint32_t row = call.target.valid() ? modules_[call.target].output(name) : kNoRow;
  if (row == kNoRow) return {};
  const OutputInfo& output = program_.body(call.target).outputs[row];
  if (!output.deprecated) return {};
  DeprecatedPart part;
  part.module = module_;
  part.address = fmt::format("module.{}.{}", program_.text(call.name), program_.text(name));
  part.advice = output.deprecation_message;
  part.declaration = *output.deprecated;
  part.call = &call;
  return {std::move(part)};
}

DeprecatedParts DeprecatedValues::indexed(InstId id) const {
  const std::string key = constant_step(body_, body_.operand(id, 1));
  DeprecatedParts out = selected_parts(operand(id, 0), key.empty() ? Selection::Unknown : Selection::Named, key);
  add_own_parts(out, operand(id, 1));
  return out;
}

DeprecatedParts DeprecatedValues::own_of_operands(InstId id) const {
  DeprecatedParts out;
  for (const uint32_t index : body_.operand_indexes(id)) add_own_parts(out, known(InstId(index)));
  return out;
}

DeprecatedParts DeprecatedValues::of_call(InstId id) const {
  const Inst& inst = body_.inst(id);
  const std::optional<FunctionId> function = find_function(program_.text(NameId(inst.payload)));
  if (!function || inst.operand_count == 0) return {};
  const MarkTransfer transfer = function_info(*function).marks;
  if (transfer == MarkTransfer::Clean) return {};
  // The later arguments of `try` are how a caller supports old and new versions of a module.
  if (transfer == MarkTransfer::Try) return operand(id, 0);
  DeprecatedParts out = own_of_operands(id);
  if ((inst.flags & kExpandLast) != 0) return out;
  if (transfer == MarkTransfer::Convert || *function == FunctionId::Convert)
    add_all_parts(out, operand(id, 0));
  else if (transfer == MarkTransfer::Lookup && inst.operand_count > 1)
    add_all_parts(out, indexed(id));
  else if (transfer == MarkTransfer::Element)
    add_all_parts(out, selected_parts(operand(id, 0), Selection::Unknown));
  else if (transfer == MarkTransfer::Values)
    add_moved_parts(out, operand(id, 0));
  else
    for (const uint32_t index : body_.operand_indexes(id)) {
      if (transfer == MarkTransfer::Union) add_mixed_parts(out, known(InstId(index)));
      if (transfer == MarkTransfer::Merge) add_all_parts(out, known(InstId(index)));
      if (transfer == MarkTransfer::Concat) add_moved_parts(out, known(InstId(index)));
    }
  return out;
}

DeprecatedParts DeprecatedValues::of_constructor(InstId id) const {
  const Inst& inst = body_.inst(id);
  DeprecatedParts out;
  for (uint32_t i = 0; i < inst.operand_count; ++i) {
    const DeprecatedParts& parts = operand(id, i);
    if (parts.empty()) continue;
    if (inst.kind == OpKind::Object)
      add_nested_parts(out, parts, program_.text(body_.fields(id)[i]));
    else if (inst.kind != OpKind::ObjectKeyed)
      add_nested_parts(out, parts, std::to_string(i));
    else if (i % 2 == 1)
      add_nested_parts(out, parts, constant_step(body_, body_.operand(id, i - 1)));
    else
      add_own_parts(out, parts);
  }
  return out;
}

DeprecatedParts DeprecatedValues::of_regions(InstId id) const {
  const OpKind kind = body_.inst(id).kind;
  DeprecatedParts out = own_of_operands(id);
  const RegionRange regions = regions_of(body_, id);
  for (uint32_t r = 0; r < regions.count; ++r) {
    const InstId yield = body_.region(regions[r]).yield;
    const uint32_t value = kind == OpKind::ForObject ? 1 : 0;
    for (uint32_t i = 0; i < body_.inst(yield).operand_count; ++i) {
      if (kind == OpKind::Cond)
        add_all_parts(out, operand(yield, i));
      else if (i == value)
        add_nested_parts(out, operand(yield, i), {});
      else
        add_own_parts(out, operand(yield, i));
    }
  }
  return out;
}

}  // namespace pravo::passes
