#include "passes/marks/mark_transfer.h"

#include <algorithm>

#include "ir/program/null_comparison.h"
#include "ir/program/walk.h"
#include "passes/analysis/resource_schemas.h"
#include "passes/marks/mark_reach.h"

namespace pravo::passes {

namespace {

const Type kDynamic;

// The resource of which `id` is one instance, or null.
const ResourceInfo* resource_of_instance(const ModuleBody& body, InstId id) {
  const OpKind kind = body.inst(id).kind;
  if (kind == OpKind::At) return resource_of(body, body.operand(id, 0));
  if (kind != OpKind::Index && kind != OpKind::Each) return resource_of(body, id);
  const InstId selector = kind == OpKind::Each ? body.operand(id, 0) : id;
  if (body.inst(selector).operand_count == 0 || body.inst(selector).kind == OpKind::Splat) return nullptr;
  const InstId all = body.operand(selector, 0);
  if (body.inst(all).kind != OpKind::Collect) return nullptr;
  const InstId domain = body.inst(body.operand(all, 0)).domain;
  return domain.valid() && !is_enabled_switch(body, domain) ? resource_of(body, body.operand(all, 0)) : nullptr;
}

// Whether a type shows that it holds sets.
bool has_set(const Type& type) {
  if (type.kind() == TypeKind::Set) return true;
  if (type.is_collection()) return has_set(type.element());
  return type.is_structural() && std::any_of(type.elements().begin(), type.elements().end(), has_set);
}

bool is_applying(const Program& program, const Inst& meta) {
  return program.text(NameId(meta.payload)) == "terraform.applying";
}

// Whether a value is an object or null, although its type may be unknown for lack of a schema.
bool is_one_object(const Program& program, const ModuleBody& start, InstId value) {
  constexpr unsigned kMaxSteps = 32;
  std::vector<std::pair<const ModuleBody*, InstId>> stack{{&start, value}};
  for (unsigned steps = 0; !stack.empty() && steps < kMaxSteps; ++steps) {
    const auto [body, id] = stack.back();
    stack.pop_back();
    const Inst& inst = body->inst(id);
    if (inst.kind == OpKind::Local || inst.kind == OpKind::At) {
      stack.emplace_back(body, body->operand(id, 0));
    } else if (inst.kind == OpKind::Cond) {
      for (uint32_t arm = 0; arm < 2; ++arm)
        stack.emplace_back(body, body->operand(body->region(RegionId(inst.payload + arm)).yield, 0));
    } else if (inst.kind == OpKind::ModuleOut) {
      const ModuleId target = call_of(*body, body->operand(id, 0))->target;
      if (!target.valid()) return false;
      const ModuleBody& called = program.body(target);
      const auto output = std::ranges::find(called.outputs, NameId(inst.payload), &OutputInfo::name);
      if (output == called.outputs.end()) return false;
      stack.emplace_back(&called, called.operand(output->inst, 0));
    } else if (resource_of(*body, id) == nullptr && inst.kind != OpKind::Object && inst.kind != OpKind::ObjectKeyed &&
               inst.kind != OpKind::ForObject && !(inst.kind == OpKind::Const && body->constant(id).is_null())) {
      return false;
    }
  }
  return stack.empty();
}

// Has to agree with BodyMarks::transfer(): a source that is missing here would leave its uses unchecked.
bool is_mark_source(const Program& program, const ModuleBody& body, const Inst& inst, SchemaSource* schemas) {
  switch (inst.kind) {
    case OpKind::Ephemeral:
      return true;
    case OpKind::Variable:
    case OpKind::Env:
    case OpKind::Output:
    case OpKind::MarkAdd:
      return any(inst.marks);
    case OpKind::Meta:
      return is_applying(program, inst);
    case OpKind::Call: {
      const std::optional<FunctionId> function = find_function(program.text(NameId(inst.payload)));
      return function && function_info(*function).marks == MarkTransfer::AddSensitive;
    }
    case OpKind::Resource:
    case OpKind::Data: {
      const SchemaBlock* schema = find_schema(program, body.resources[inst.payload], schemas);
      return (schema != nullptr && schema->any_sensitive) || body.resources[inst.payload].mode == ResourceMode::List;
    }
    case OpKind::Const:
    case OpKind::Unknown:
    case OpKind::Local:
    case OpKind::Binary:
    case OpKind::Index:
    case OpKind::Attr:
    case OpKind::Splat:
    case OpKind::Convert:
    case PRAVO_OPS_IN(Plain):
    case PRAVO_OPS_IN(Structure):
    case PRAVO_OPS_IN(Region):
    case PRAVO_OPS_IN(Repeat):
    case PRAVO_OPS_IN(Module):
    case OpKind::Provider:
    case OpKind::Action:
    case OpKind::ProviderCall:
    case OpKind::Check:
    case OpKind::Condition:
    case OpKind::Use:
    case OpKind::MarkRemove:
      return false;
  }
  PRAVOC_UNREACHABLE();
}

}  // namespace

ProgramInsts find_mark_sources(const Program& program, SchemaSource* schemas) {
  ProgramInsts sources;
  for (uint32_t m = 0; m < program.bodies.size(); ++m) {
    const ModuleBody& body = program.body(ModuleId(m));
    body.insts.each([&](InstId id, const Inst& inst) {
      if (is_mark_source(program, body, inst, schemas)) sources.emplace_back(ModuleId(m), id);
    });
  }
  return sources;
}

const Type& BodyMarks::type_of(InstId id) const {
  TypeId type = body_.inst(id).type;
  return type.valid() ? program_.type(type) : kDynamic;
}

MarkTreeId BodyMarks::union_of_operands(InstId id) {
  MarkTreeId result = trees_.clean();
  for (uint32_t operand : body_.operand_indexes(id))
    if (MarkTreeId part = tree(InstId(operand)); !trees_.is_clean(part))
      result = trees_.join(result, trees_.deep(part));
  return result;
}

MarkTreeId BodyMarks::transfer(InstId id) {
  const Inst& inst = body_.inst(id);
  switch (inst.kind) {
    case OpKind::Const:
    case OpKind::Unknown:
    case OpKind::Key:
    case OpKind::Yield:
    case OpKind::ExpandCount:
    case OpKind::ExpandForEach:
    case OpKind::ModuleInstance:
    case OpKind::Provider:
    case OpKind::Action:
    case OpKind::Check:
    case OpKind::Condition:
    case OpKind::Use:
      return trees_.clean();
    case OpKind::Variable:
      return variable(id);
    case OpKind::Env:
      return trees_.leaf(inst.marks);
    case OpKind::Meta: {
      MarkTreeId any_of = trees_.leaf(is_applying(program_, inst) ? MarkSet::Ephemeral : MarkSet::None);
      for (uint32_t i = 0; i < inst.operand_count; ++i) any_of = trees_.join(any_of, operand_tree(id, i));
      return any_of;
    }
    case OpKind::Local:
    case OpKind::ModuleArg:
      return operand_tree(id, 0);
    case OpKind::Output:
      return trees_.with_whole(operand_tree(id, 0), inst.marks);
    case OpKind::Call:
      return call(id);
    case OpKind::Binary:
      if (const auto tested = shallow_null_operand(program_, body_, id)) return trees_.own(operand_tree(id, *tested));
      return union_of_operands(id);
    case PRAVO_OPS_IN(Plain):
    case OpKind::ProviderCall:
      return union_of_operands(id);
    case OpKind::Index: {
      InstId key = body_.operand(id, 1);
      MarkTreeId base = operand_tree(id, 0);
      std::optional<FieldKey> field = chosen(base, key);
      MarkTreeId element = field ? trees_.child(base, *field) : trees_.any_child(base);
      return trees_.join(element, trees_.deep(tree(key)));
    }
    case OpKind::Attr:
      return trees_.child(operand_tree(id, 0), field_key(*program_.names, NameId(inst.payload)));
    case OpKind::Splat:
      return splat(id);
    case OpKind::Convert:
      return trees_.convert(operand_tree(id, 0), type_of(body_.operand(id, 0)), type_of(id));
    case OpKind::Object: {
      std::span<const NameId> names = body_.fields(id);
      MarkFields fields;
      for (uint32_t i = 0; i < names.size(); ++i) {
        if (MarkTreeId part = operand_tree(id, i); !trees_.is_clean(part))
          fields.emplace_back(field_key(*program_.names, names[i]), part);
      }
      if (fields.empty()) return trees_.clean();
      return trees_.make(MarkSet::None, std::move(fields), trees_.clean());
    }
    case OpKind::ObjectKeyed:
      return object_keyed(id);
    case OpKind::Tuple: {
      MarkFields fields;
      for (uint32_t i = 0; i < inst.operand_count; ++i)
        if (MarkTreeId part = operand_tree(id, i); !trees_.is_clean(part)) fields.emplace_back(index_key(i), part);
      if (fields.empty()) return trees_.clean();
      return trees_.make(MarkSet::None, std::move(fields), trees_.clean());
    }
    case OpKind::Blocks:
      return blocks(id);
    case OpKind::Cond:
      return conditional(id);
    case OpKind::ForList:
      return for_list(id);
    case OpKind::ForObject:
      return for_object(id);
    case OpKind::Each:
      return each(body_.operand(id, 0));
    case OpKind::At:
      return trees_.join(one_instance(body_.operand(id, 0), body_.operand(id, 1)), trees_.deep(operand_tree(id, 1)));
    case OpKind::Collect:
      return all_instances(body_.operand(id, 0));
    case OpKind::ModuleOut:
      return module_out(id);
    case OpKind::Resource:
    case OpKind::Data:
    case OpKind::Ephemeral:
      return result(id);
    case OpKind::MarkAdd:
      return trees_.with_whole(operand_tree(id, 0), inst.marks);
    case OpKind::MarkRemove:
      return trees_.without_own(operand_tree(id, 0), inst.marks);
  }
  PRAVOC_UNREACHABLE();
}

MarkTreeId BodyMarks::variable(InstId id) {
  MarkTreeId declared = trees_.leaf(body_.inst(id).marks);
  uint32_t row = facts_.modules[module_].variable_row(id);
  if (body_.root || row == kNoRow) return declared;
  return trees_.join(declared, trees_.symbol(trees_.symbols().input(row)));
}

// An element of what a loop or an expansion iterates over, without the marks of the collection itself: those join the
// loop's result, and an expansion refuses them.
MarkTreeId BodyMarks::each(InstId owner) {
  if (auto it = bindings_.find(owner); it != bindings_.end()) return it->second;
  const Inst& inst = body_.inst(owner);
  if (inst.operand_count == 0 || inst.kind == OpKind::ExpandCount) return trees_.clean();
  MarkTreeId source = operand_tree(owner, 0);
  if (inst.kind != OpKind::Splat || is_sequence(body_.operand(owner, 0))) return trees_.raw_any_child(source);
  // A splat of anything but a sequence has that as its one element.
  if (type_of(body_.operand(owner, 0)).is_dynamic() && !is_one_object(program_, body_, body_.operand(owner, 0)))
    return trees_.join(trees_.raw_any_child(source), source);
  return source;
}

bool BodyMarks::is_sequence(InstId id) const {
  TypeKind type = type_of(id).kind();
  if (type != TypeKind::Dynamic) return type == TypeKind::List || type == TypeKind::Set || type == TypeKind::Tuple;
  std::vector<InstId> stack{id};
  for (unsigned steps = 0; !stack.empty(); ++steps) {
    constexpr unsigned kMaxSteps = 32;
    if (steps == kMaxSteps) return false;
    InstId at = stack.back();
    stack.pop_back();
    const Inst& inst = body_.inst(at);
    if (inst.kind == OpKind::Local) {
      stack.push_back(body_.operand(at, 0));
    } else if (inst.kind == OpKind::Cond) {
      for (uint32_t arm = 0; arm < 2; ++arm) stack.push_back(body_.operand(yield_of(at, arm), 0));
    } else if (inst.kind == OpKind::Collect) {
      InstId domain = body_.inst(body_.operand(at, 0)).domain;
      if (!domain.valid() || body_.inst(domain).kind != OpKind::ExpandCount) return false;
    } else if (inst.kind == OpKind::Attr) {
      // The schema index gives the marks of nested blocks, but the program was lowered without their types.
      const ResourceInfo* resource = resource_of_instance(body_, body_.operand(at, 0));
      const SchemaBlock* schema = resource == nullptr ? nullptr : find_schema(program_, *resource, schemas_);
      const SchemaNestedBlock* block = schema == nullptr ? nullptr : schema->block(program_.text(NameId(inst.payload)));
      if (block == nullptr || (block->nesting != NestingMode::List && block->nesting != NestingMode::Set)) return false;
    } else if (inst.kind == OpKind::Call) {
      std::optional<FunctionId> function = find_function(program_.text(NameId(inst.payload)));
      if (!function) return false;
      const FunctionInfo& info = function_info(*function);
      TypeKind result = info.result.kind();
      bool sequence = result == TypeKind::List || result == TypeKind::Set || info.marks == MarkTransfer::Concat ||
                      info.marks == MarkTransfer::Values || info.marks == MarkTransfer::Flatten ||
                      info.marks == MarkTransfer::Product || info.marks == MarkTransfer::Elements;
      if (!sequence) return false;
    } else if (inst.kind != OpKind::ForList && inst.kind != OpKind::Tuple && inst.kind != OpKind::Splat) {
      return false;
    }
  }
  return true;
}

std::vector<Type> BodyMarks::possible_types(InstId id, unsigned steps) const {
  if (!type_of(id).is_dynamic()) return {type_of(id)};
  const Inst& inst = body_.inst(id);
  if (steps == 0 || (inst.kind != OpKind::Attr && inst.kind != OpKind::Index && inst.kind != OpKind::Each)) return {};
  const InstId selector = inst.kind == OpKind::Each ? body_.operand(id, 0) : id;
  if (body_.inst(selector).operand_count == 0) return {};
  std::vector<Type> parts;
  for (const Type& whole : possible_types(body_.operand(selector, 0), steps - 1)) {
    if (whole.is_collection()) {
      parts.push_back(whole.element());
    } else if (inst.kind == OpKind::Attr && whole.kind() == TypeKind::Object) {
      if (const size_t at = whole.find(program_.text(NameId(inst.payload))); at != Type::npos)
        parts.push_back(whole.elements()[at]);
    } else if (whole.is_structural()) {
      parts.insert(parts.end(), whole.elements().begin(), whole.elements().end());
    }
  }
  return parts;
}

bool BodyMarks::may_hold_set(InstId id) const {
  constexpr unsigned kMaxSteps = 1000;
  std::vector<InstId> stack{id};
  auto push_operands = [&](InstId of) {
    for (uint32_t operand : body_.operand_indexes(of)) stack.push_back(InstId(operand));
  };
  for (unsigned steps = 0; !stack.empty() && steps < kMaxSteps; ++steps) {
    InstId at = stack.back();
    stack.pop_back();
    if (std::ranges::any_of(possible_types(at), has_set)) return true;
    OpKind kind = body_.inst(at).kind;
    if (kind == OpKind::Cond)
      for (uint32_t arm = 0; arm < 2; ++arm) push_operands(yield_of(at, arm));
    else if (kind == OpKind::ForList || kind == OpKind::ForObject || kind == OpKind::Splat)
      push_operands(yield_of(at, 0));
    else if (kind == OpKind::Local || kind == OpKind::Tuple || kind == OpKind::Object || kind == OpKind::ObjectKeyed ||
             kind == OpKind::MarkAdd || kind == OpKind::MarkRemove || kind == OpKind::Call)
      push_operands(at);
  }
  // What was not looked at may hold one.
  return !stack.empty();
}

MarkTreeId BodyMarks::raised(MarkTreeId tree) {
  const MarkNode node = trees_[tree];
  if (node.depth == 0) return tree;
  MarkFields fields = node.fields;
  for (auto& [key, child] : fields) child = raised(child);
  MarkTreeId each = raised(node.each);
  MarkTreeId children = trees_.make(MarkSet::None, std::move(fields), each);
  return trees_.join(children, trees_.deep(tree));
}

MarkTreeId BodyMarks::conditional(InstId id) {
  MarkTreeId result = trees_.deep(operand_tree(id, 0));
  const InstId arms[] = {body_.operand(yield_of(id, 0), 0), body_.operand(yield_of(id, 1), 0)};
  for (InstId value : arms) result = trees_.join(result, trees_.convert(tree(value), type_of(value), type_of(id)));
  if (trees_.is_clean(result)) return result;
  // Where the arms' common type is not known, a set in one of them may make one of the other, and sets have no marks
  // of their elements.
  bool becomes_set = type_of(id).has_dynamic() && (may_hold_set(arms[0]) || may_hold_set(arms[1]));
  return becomes_set ? raised(result) : result;
}

MarkTreeId BodyMarks::for_list(InstId id) {
  InstId yield = yield_of(id, 0);
  MarkTreeId result = trees_.own(operand_tree(id, 0));
  if (body_.inst(yield).operand_count > 1) result = trees_.join(result, trees_.deep(operand_tree(yield, 1)));
  return elementwise(id, trees_.join(result, trees_.with_each(operand_tree(yield, 0))));
}

MarkTreeId BodyMarks::for_object(InstId id) {
  InstId yield = yield_of(id, 0);
  InstId key = body_.operand(yield, 0);
  MarkTreeId result = trees_.own(operand_tree(id, 0));
  result = trees_.join(result, trees_.deep(tree(key)));
  if (body_.inst(yield).operand_count > 2) result = trees_.join(result, trees_.deep(operand_tree(yield, 2)));
  MarkTreeId value = operand_tree(yield, 1);
  if ((body_.inst(id).flags & kGrouped) != 0) value = trees_.with_each(value);
  return elementwise(id, trees_.join(result, trees_.with_each(value)));
}

MarkTreeId BodyMarks::splat(InstId id) {
  MarkTreeId result = trees_.own(operand_tree(id, 0));
  return elementwise(id, trees_.join(result, trees_.with_each(operand_tree(yield_of(id, 0), 0))));
}

MarkTreeId BodyMarks::object_keyed(InstId id) {
  MarkTreeId result = trees_.clean();
  MarkFields fields;
  MarkTreeId each = trees_.clean();
  const Inst& inst = body_.inst(id);
  for (uint32_t i = 0; i + 1 < inst.operand_count; i += 2) {
    InstId key = body_.operand(id, i);
    MarkTreeId value = operand_tree(id, i + 1);
    std::optional<FieldKey> field;
    if (body_.inst(key).kind == OpKind::Const) field = constant_key(*program_.names, body_.constant(key));
    if (field)
      fields.emplace_back(*field, value);
    else
      each = trees_.join(each, value);
    result = trees_.join(result, trees_.deep(tree(key)));
  }
  // A computed key may be equal to a constant one, before or after it.
  if (!trees_.is_clean(each))
    for (auto& [key, child] : fields) child = trees_.join(child, each);
  return trees_.join(result, trees_.make(MarkSet::None, std::move(fields), each));
}

MarkTreeId BodyMarks::blocks(InstId id) {
  MarkTreeId result = trees_.clean();
  MarkFields fields;
  MarkTreeId each = trees_.clean();
  std::span<const NameId> spread = body_.fields(id);
  bool counted = true;
  for (uint32_t i = 0; i < spread.size(); ++i) {
    MarkTreeId part = operand_tree(id, i);
    if (spread[i].valid()) {
      counted = false;
      result = trees_.join(result, trees_.own(part));
      each = trees_.join(each, trees_.raw_any_child(part));
    } else if (counted) {
      fields.emplace_back(index_key(i), part);
    } else {
      each = trees_.join(each, part);
    }
  }
  return trees_.join(result, trees_.make(MarkSet::None, std::move(fields), each));
}

MarkTreeId BodyMarks::module_out(InstId id) {
  const Inst& inst = body_.inst(id);
  uint32_t call = body_.inst(body_.operand(id, 0)).payload;
  ModuleId target = body_.calls[call].target;
  // A module that is not installed was warned of: nothing is known of its outputs.
  if (!target.valid()) return trees_.clean();
  uint32_t row = facts_.modules[target].output(NameId(inst.payload));
  if (row == kNoRow) return trees_.clean();
  const OutputSummary& summary = facts_.outputs[target.index][row];
  if (!trees_[summary.tree].symbolic) return summary.tree;
  std::vector<uint32_t> rows = summary.inputs;
  if (summary.all_inputs) {
    rows.clear();
    for (uint32_t i = 0; i < program_.body(target).variables.size(); ++i) rows.push_back(i);
  }
  std::vector<MarkTreeId> inputs = call_inputs(program_, facts_, module_, CallId(call), rows);
  return MarkTrees::Substitution(trees_, inputs)(summary.tree);
}

}  // namespace pravo::passes
