#include "passes/analysis/sources.h"

#include "ir/functions/functions.h"
#include "ir/program/walk.h"
#include "passes/analysis/module_index.h"

namespace pravo::passes {

ValuePart ValuePart::under(std::string_view key) const {
  ValuePart out = *this;
  out.path.push_back(key);
  return out;
}

ValuePart ValuePart::in_element() const {
  ValuePart out = *this;
  if (!path.empty()) out.path.pop_back();
  return out;
}

ValuePart ValuePart::whole() const {
  ValuePart out{module, id, {}, selected};
  size_t names = 0;
  for (const std::string_view key : path)
    if (!key.empty()) out.selected = ++names == 1 ? key : "";
  return out;
}

void Slice::add(ValuePart part) {
  // The number of paths can grow exponentially with the depth of an expression.
  constexpr size_t kMaxPaths = 64;
  if (!part.id.valid()) return;
  auto& known = seen_[{part.module, part.id}];
  if (known.size() >= kMaxPaths || part.path.size() > kMaxPaths) part = {part.module, part.id};
  if (known.emplace(part.path, part.selected).second) pending_.push_back(std::move(part));
}

void Slice::run(llvm::function_ref<bool(const ValuePart&)> visit) {
  while (!pending_.empty()) {
    const ValuePart part = std::move(pending_.back());
    pending_.pop_back();
    if (visit(part)) add_sources(part, modules_.body(part.module));
  }
}

void Slice::add_operands(const ValuePart& part, uint32_t first) {
  const ModuleBody& body = modules_.body(part.module);
  for (uint32_t i = first; i < body.inst(part.id).operand_count; ++i) add(part.at(body.operand(part.id, i)));
}

void Slice::add_deciding(const ValuePart& part, uint32_t operand, std::string_view selected) {
  const ModuleBody& body = modules_.body(part.module);
  if (reach_ == Reach::Decisions && operand < body.inst(part.id).operand_count)
    add({part.module, body.operand(part.id, operand), {}, selected});
}

void Slice::add_yielded(const ValuePart& part, const ModuleBody& body) {
  const Inst& inst = body.inst(part.id);
  const bool has_keys = inst.kind == OpKind::ForObject;
  ValuePart value = inst.kind == OpKind::Cond ? part : part.in_element();
  if (has_keys && (inst.flags & kGrouped) != 0) value = value.in_element();
  add_deciding(part, 0, ValuePart::kOnlyKeys);
  const RegionRange regions = regions_of(body, part.id);
  for (uint32_t i = 0; i < regions.count; ++i) {
    const InstId yield = body.region(regions[i]).yield;
    add(value.at(body.operand(yield, has_keys ? 1 : 0)));
    if (has_keys && (part.path.empty() || reach_ == Reach::Decisions)) add({part.module, body.operand(yield, 0)});
    add_deciding(part.at(yield), has_keys ? 2 : 1);
  }
}

void Slice::add_indexed(const ValuePart& part, const ModuleBody& body) {
  const InstId key = body.operand(part.id, 1);
  const bool is_name = body.inst(key).kind == OpKind::Const && body.constant(key).kind() == ValueKind::String;
  add(part.at(body.operand(part.id, 0)).under(is_name ? body.constant(key).as_string() : ""));
  add_deciding(part, 1);
}

void Slice::add_fields(const ValuePart& part, const ModuleBody& body) {
  const std::string_view wanted = part.path.empty() ? "" : part.path.back();
  const bool has_names = body.inst(part.id).kind == OpKind::Object;
  for (uint32_t i = 0; i < body.inst(part.id).operand_count; ++i) {
    if (!has_names && i % 2 == 0 && !part.path.empty())
      add_deciding(part, i);
    else if (!has_names || wanted.empty() || wanted == modules_.program().text(body.fields(part.id)[i]))
      add(part.at(body.operand(part.id, i)).in_element());
  }
}

void Slice::add_given(const ValuePart& part, NameId variable) {
  if (const StaticModule& callee = modules_[part.module]; part.module != 0)
    add({callee.parent, find_argument(modules_.body(callee.parent).calls[callee.call], variable), part.path,
         part.selected});
}

void Slice::add_returned(const ValuePart& part, uint32_t call, NameId name) {
  const uint32_t child = modules_[part.module].children[call];
  if (child == UINT32_MAX) return;
  for (const OutputInfo& output : modules_.body(child).outputs)
    if (output.name == name) add({child, output.inst, part.path, part.selected});
}

void Slice::add_arguments(const ValuePart& part, const ModuleBody& body) {
  const Inst& inst = body.inst(part.id);
  const std::optional<FunctionId> function = find_function(modules_.program().text(NameId(inst.payload)));
  // Which argument of `try` fails, and which elements a set keeps, depends on more than one part of them.
  const bool needs_all = reach_ == Reach::Decisions && (function == FunctionId::Try || function == FunctionId::Toset);
  if (!function || needs_all) return add_operands(part.whole());
  const FunctionInfo& info = function_info(*function);
  if ((inst.flags & kExpandLast) != 0)
    return add_operands(inst.operand_count == 1 && info.marks == MarkTransfer::Merge ? part.under("") : part.whole());
  if (function == FunctionId::One) return add_operands(part.under(""));
  switch (info.marks) {
    case MarkTransfer::Clean:
    case MarkTransfer::Own:
      return add_deciding(part, 0, ValuePart::kOnlyKeys);
    case MarkTransfer::Element:
    case MarkTransfer::Lookup:
      if (inst.operand_count > 1) add_indexed(part, body);
      return add_operands(part, 2);
    case MarkTransfer::Convert:
    case MarkTransfer::Merge:
    case MarkTransfer::Concat:
    case MarkTransfer::Values:
    case MarkTransfer::Second:
    case MarkTransfer::Try:
    case MarkTransfer::AddSensitive:
    case MarkTransfer::RemoveSensitive:
    case MarkTransfer::RemoveEphemeral:
      return add_operands(part);
    case MarkTransfer::Union:
      return add_operands(info.content == ResultContent::Kept && reach_ == Reach::Contents ? part : part.whole());
    case MarkTransfer::Elements:
    case MarkTransfer::Zipmap:
    case MarkTransfer::Flatten:
    case MarkTransfer::Product:
      return add_operands(part.whole());
  }
}

void Slice::add_sources(const ValuePart& part, const ModuleBody& body) {
  const Inst& inst = body.inst(part.id);
  const InstId first = inst.operand_count > 0 ? body.operand(part.id, 0) : InstId();
  switch (inst.kind) {
    case OpKind::Variable:
      add(part.at(first));
      return add_given(part, NameId(inst.payload));
    case OpKind::ModuleOut:
      return add_returned(part, body.inst(first).payload, NameId(inst.payload));
    case OpKind::Attr:
      return add(part.at(first).under(modules_.program().text(NameId(inst.payload))));
    case OpKind::Index:
      return add_indexed(part, body);
    case OpKind::Each:
      return add(part.at(body.operand(first, 0)).under(""));
    case OpKind::Key:
      return add_deciding(part.at(first), 0, ValuePart::kOnlyKeys);
    case OpKind::Object:
    case OpKind::ObjectKeyed:
      return add_fields(part, body);
    case OpKind::Call:
      return add_arguments(part, body);
    case OpKind::Cond:
    case OpKind::ForList:
    case OpKind::ForObject:
    case OpKind::Splat:
      return add_yielded(part, body);
    case OpKind::Tuple:
      return add_operands(part.in_element());
    case OpKind::Collect:
      add_deciding(part, 1, ValuePart::kOnlyKeys);
      return add(part.at(first).in_element());
    case OpKind::At:
      add_deciding(part, 1);
      return add(part.at(first));
    // An object has the attributes that its configuration gives it.
    case OpKind::Resource:
    case OpKind::Data:
    case OpKind::Ephemeral:
    case OpKind::Use:
    case OpKind::ExpandCount:
    case OpKind::ExpandForEach:
    case OpKind::Local:
    case OpKind::Output:
    case OpKind::ModuleArg:
    case OpKind::Convert:
    case OpKind::MarkAdd:
    case OpKind::MarkRemove:
      return add(part.at(first));
    case OpKind::Binary:
    case OpKind::Unary:
    case OpKind::Template:
    case OpKind::TemplateJoin:
    case OpKind::Cue:
    case OpKind::Blocks:
    case OpKind::ProviderCall:
      return add_operands(part.whole());
    case OpKind::Const:
    case OpKind::Env:
    case OpKind::Meta:
    case OpKind::Unknown:
    case OpKind::Yield:
    case OpKind::ModuleInstance:
    case OpKind::Provider:
    case OpKind::Action:
    case OpKind::Check:
    case OpKind::Condition:
      return;
  }
}

}  // namespace pravo::passes
