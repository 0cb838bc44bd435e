#include "passes/lint/constant_comparisons.h"

#include <string_view>
#include <utility>
#include <vector>

#include "ir/diagnostics/mistakes.h"
#include "ir/program/language_traits.h"
#include "passes/analysis/slice.h"

namespace pravo::passes {

namespace {

std::string_view kind_with_article(TypeKind kind) {
  switch (kind) {
    case TypeKind::Dynamic:
      return "a value";
    case TypeKind::Bool:
      return "a bool";
    case TypeKind::Number:
      return "a number";
    case TypeKind::String:
      return "a string";
    case TypeKind::List:
      return "a list";
    case TypeKind::Set:
      return "a set";
    case TypeKind::Map:
      return "a map";
    case TypeKind::Tuple:
      return "a tuple";
    case TypeKind::Object:
      return "an object";
  }
  PRAVOC_UNREACHABLE();
}

// Nulls of different types are equal.
bool is_non_null_literal(const ModuleBody& body, InstId id) {
  const OpKind kind = body.inst(id).kind;
  return kind == OpKind::Tuple || kind == OpKind::Object || (kind == OpKind::Const && !body.constant(id).is_null());
}

// If one arm of a conditional fails, the other keeps its own type. An output or a loop may hold such a conditional.
bool keeps_static_type(const ModuleBody& body, InstId value) {
  constexpr unsigned kMostSteps = 200;
  std::vector<InstId> stack{value};
  for (unsigned steps = 0; !stack.empty() && steps < kMostSteps; ++steps) {
    const InstId id = stack.back();
    stack.pop_back();
    const OpKind kind = body.inst(id).kind;
    if (kind == OpKind::Each) {
      stack.push_back(body.operand(body.operand(id, 0), 0));
    } else if (kind == OpKind::Cond || kind == OpKind::ModuleOut || kind == OpKind::ForList ||
               kind == OpKind::ForObject) {
      return false;
    } else if (kind != OpKind::Variable && op_info(kind).effect != OpEffect::Effect) {
      for (const uint32_t operand : body.operand_indexes(id)) stack.emplace_back(operand);
    }
  }
  return stack.empty();
}

void check_comparison(const Program& program, const ModuleBody& body, InstId id, Diagnostics& diags) {
  const auto op = static_cast<BinaryOp>(body.inst(id).payload);
  if (op != BinaryOp::Equal && op != BinaryOp::NotEqual) return;
  InstId value = body.operand(id, 0);
  InstId literal = body.operand(id, 1);
  if (!is_non_null_literal(body, literal)) std::swap(value, literal);
  const auto kind_of = [&](InstId operand) {
    const TypeId type = body.inst(operand).type;
    return type.valid() ? program.type(type).kind() : TypeKind::Dynamic;
  };
  const TypeKind given = kind_of(value);
  const TypeKind written = kind_of(literal);
  if (given == written || given == TypeKind::Dynamic || written == TypeKind::Dynamic ||
      !is_non_null_literal(body, literal) || !keeps_static_type(body, value))
    return;
  auto report = diags.emit(body.range(id), diag::ConstantComparison, op == BinaryOp::NotEqual, kind_with_article(given),
                           kind_with_article(written));
  if (program.type(body.inst(value).type).is_collection() && body.inst(literal).kind != OpKind::Const &&
      body.inst(literal).operand_count == 0)
    report.help(op == BinaryOp::Equal ? "write `length(...) == 0`, after a test for null if it may be null"
                                      : "write `length(...) > 0`, after a test for null if it may be null");
}

}  // namespace

void report_constant_comparisons(const Program& program, Diagnostics& diags) {
  if (!traits_of(program).ir_mirrors_source) return;
  for (const auto& body : program.bodies) {
    if (!is_own_code(*body)) continue;
    body->insts.each([&](InstId id, const Inst& inst) {
      if (inst.kind == OpKind::Binary) check_comparison(program, *body, id, diags);
    });
  }
}

}  // namespace pravo::passes
