#include "frontend/terraform/lower/body.h"

#include "ir/text/text_format.h"

namespace pravo::lower {

BodyLowering::BodyLowering(Shared& shared, uint32_t module, const load::Module& declared)
    : shared_(shared),
      module_index_(module),
      module_(declared),
      body_(shared.program.body(ModuleId(module))),
      builder_(shared.program, ModuleId(module)),
      types_(shared.types),
      declarations_(module_) {}

void BodyLowering::run() {
  reserve_nodes();
  lower_variables();
  lower_locals();
  lower_providers();
  lower_resources();
  lower_calls();
  lower_outputs();
  lower_validations();
  lower_checks();
  lower_imports();
  lower_refactorings();
  find_inherited_providers();
}

InstId BodyLowering::add_expression(load::Expr expr) {
  evaluated_ = true;
  Context context;
  return lower(expr, context).id;
}

InstId BodyLowering::add_local(std::string_view local, load::Expr expr) {
  evaluated_ = true;
  Context context;
  Ref value = lower(expr, context);
  InstId inst = add(OpKind::Local, type_of(value), {value}, expr.range(), name(local).index);
  builder_.hint(inst, name(local));
  return inst;
}

Ref BodyLowering::lower(load::Expr expr, const Context& context) {
  if (!expr) return unknown(module_.anywhere);
  const hcl::SyntaxTree* tree = std::exchange(tree_, expr.tree);
  const Context* outer = std::exchange(context_, &context);
  Ref value = expression(expr.node);
  tree_ = tree;
  context_ = outer;
  return value;
}

void BodyLowering::lower_variables() {
  for (uint32_t i = 0; i < module_.variables.size(); ++i) {
    const load::Variable& variable = module_.variables[i];
    if (!variable.default_constant) continue;
    TypeId type = types_.intern(variable.default_constant->type());
    Ref constant = this->constant(*variable.default_constant, variable.default_value.range(), type);
    InstId inst = body_.variables[i].inst;
    set_operands(inst, {constant});
    body_.inst(inst).flags |= kHasDefault;
  }
}

void BodyLowering::lower_locals() {
  Context context;
  for (uint32_t i : order_of_locals()) {
    Ref value = lower(module_.locals[i].value, context);
    InstId local = locals_[i];
    set_operands(local, {value});
    body_.inst(local).type = type_of(value);
    set_element_hint(local, element_hint(value.id));
  }
}

Ref BodyLowering::typed_value(const load::Output& output, Ref value) {
  if (output.type.type.is_dynamic()) return value;
  if (const std::optional<std::string> fault = misfit(value, output.type))
    report(value.range, diag::OutputType, text(output.name.id), *fault);
  std::string constraint;
  text::append_type(constraint, output.type.type, &output.type.defaults);
  const Ref written = text_constant(constraint, output.type_expr.range());
  // As with a variable, the declared type stays whole however large it is.
  const TypeId type = builder_.type(output.type.type.without_optional());
  return {add(OpKind::Convert, type, {value, written}, value.range), value.range};
}

void BodyLowering::lower_outputs() {
  Context context;
  for (uint32_t i = 0; i < module_.outputs.size(); ++i) {
    const load::Output& output = module_.outputs[i];
    OutputInfo& info = body_.outputs[i];
    Ref value = typed_value(output, lower(output.value, context));
    set_operands(info.inst, {value});
    body_.inst(info.inst).type = type_of(value);
    info.after = lower_depends_on(output.depends_on, context);
    for (const load::CheckRule& rule : output.preconditions)
      info.preconditions.push_back(lower_condition(rule, ConditionKind::Precondition, info.inst, context));
  }
}

InstId BodyLowering::reserve(OpKind kind, TypeId type, SourceRange range, uint32_t payload) {
  builder_.set_range(range);
  return builder_.reserve(kind, type, payload);
}

InstId BodyLowering::add(OpKind kind, TypeId type, std::span<const Ref> operands, SourceRange range, uint32_t payload) {
  llvm::SmallVector<InstId, 8> ids;
  ids.reserve(operands.size());
  for (const Ref& operand : operands) ids.push_back(operand.id);
  builder_.set_range(range);
  InstId id = builder_.add(kind, type, ids, payload);
  note_uses(id, operands);
  return id;
}

void BodyLowering::set_operands(InstId id, std::span<const Ref> operands) {
  llvm::SmallVector<InstId, 4> ids;
  for (const Ref& operand : operands) ids.push_back(operand.id);
  builder_.set_operands(id, ids);
  note_uses(id, operands);
}

void BodyLowering::close_region(RegionId region, std::span<const Ref> yielded, SourceRange range) {
  llvm::SmallVector<InstId, 4> ids;
  for (const Ref& value : yielded) ids.push_back(value.id);
  builder_.set_range(range);
  builder_.close_region(region, ids);
  note_uses(body_.region(region).yield, yielded);
}

Ref BodyLowering::object_of(std::span<const NameId> names, std::span<const Ref> values, SourceRange range) {
  llvm::SmallVector<InstId, 8> ids;
  llvm::SmallVector<TypeId, 8> types;
  for (const Ref& value : values) {
    ids.push_back(value.id);
    types.push_back(type_of(value));
  }
  builder_.set_range(range);
  InstId id = builder_.object(types_.object(names, types), names, ids);
  note_uses(id, values);
  return {id, range};
}

void BodyLowering::note_uses(InstId id, std::span<const Ref> operands) {
  uint32_t operand = body_.inst(id).operand_begin;
  for (const Ref& ref : operands) {
    const bool is_shared = ref.id.index < nodes_end_ || (context_ != nullptr && ref.id == context_->caller);
    if (is_shared && body_.range(ref.id) != ref.range) body_.operand_uses.push_back({operand, ref.range});
    ++operand;
  }
}

}  // namespace pravo::lower
