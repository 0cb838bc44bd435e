// Decides which of the quirks that functions meet change a result, and so deserve a warning.
#include "ir/diagnostics/quirks.h"

#include <llvm/ADT/STLExtras.h>

#include "ir/ops/plain_ops.h"
#include "ir/program/walk.h"
#include "runtime/interp/machine.h"

namespace pravo::runtime {

namespace {

// A part of an expression has one user, which follows it. Invalid for a whole expression.
InstId enclosing_operation(const ModuleBody& body, InstId part) {
  for (InstId id(part.index + 1); id.index < body.insts.size(); ++id.index)
    if (llvm::is_contained(body.operand_indexes(id), part.index)) return id;
  return {};
}

Value literal_or_unknown(const ModuleBody& body, InstId id) {
  if (body.inst(id).kind == OpKind::Const) return body.constant(id);
  return body.inst(id).kind == OpKind::Tuple && body.inst(id).operand_count == 0 ? Value::tuple({}) : Value::unknown();
}

// What an operator or a conditional gives if its operand `part` has `value`, as far as literals tell.
Result<Value> operate_on(const Program& program, const ModuleBody& body, InstId id, InstId part, const Value& value) {
  const Inst& inst = body.inst(id);
  const auto operand = [&](uint32_t n) {
    return body.operand(id, n) == part ? value : literal_or_unknown(body, body.operand(id, n));
  };
  if (inst.kind == OpKind::Unary) return evaluate_plain_op(program, inst, std::span(&value, 1));
  if (inst.kind == OpKind::Binary) return binary(static_cast<BinaryOp>(inst.payload), operand(0), operand(1));
  if (inst.kind != OpKind::Cond || value.kind() != ValueKind::Bool) return Value::unknown();
  return literal_or_unknown(body, body.operand(body.region(regions_of(body, id)[value.as_bool() ? 0 : 1]).yield, 0));
}

// Whether the enclosing `try` gives the same with `value` for `part` as with a failure: `try(contains(a, null),
// false)`.
bool equals_fallback(const Program& program, const ModuleBody& body, InstId part, Value value) {
  while (value.is_known()) {
    const InstId user = enclosing_operation(body, part);
    if (!user.valid()) return false;
    const Inst& inst = body.inst(user);
    if (inst.kind == OpKind::Call && find_function(program.text(NameId(inst.payload))) == FunctionId::Try) {
      const auto arguments = body.operand_indexes(user);
      const auto next = std::ranges::find(arguments, part.index) + 1;
      if (next == arguments.end()) return false;
      const Value fallback = literal_or_unknown(body, InstId(*next));
      return value.is_null() ? fallback.is_null() : value.equals_raw(fallback);
    }
    Result<Value> result = operate_on(program, body, user, part, value);
    if (!result.ok()) return false;
    value = *std::move(result);
    part = user;
  }
  return false;
}

bool is_in_condition(const ModuleBody& body, SourceRange part) {
  for (const InstId id : top_insts(body)) {
    if (body.inst(id).kind != OpKind::Condition) continue;
    const SourceRange whole = body.use_range(id, 0);
    if (whole.file == part.file && whole.begin <= part.begin && part.end <= whole.end) return true;
  }
  return false;
}

}  // namespace

Result<Value> Interpreter::Machine::with_quirks(const Operands& call, Value result, std::span<const FoundQuirk> found) {
  const bool caught = is_caught(call.module.body(), call.id);
  if (caught && std::ranges::any_of(found, is_refused_by_terraform, &FoundQuirk::quirk)) {
    warn_of_fallback(call, Quirk::CaughtRefusal, result);
    return fail(EvalErrorKind::Value, "Terraform refuses this call", 0);
  }
  constexpr size_t kMostPerCall = 10;
  for (const FoundQuirk& one : found.first(std::min(found.size(), kMostPerCall)))
    if (caught || one.quirk != Quirk::MergedEmptyList) warn_of_quirk(call, one);
  return result;
}

void Interpreter::Machine::warn_of_fallback(const Operands& call, Quirk quirk, const Value& result) {
  const ModuleBody& body = call.module.body();
  // Validations rely on the failure to allow a null, and a condition decides nothing silently.
  if (result.is_known() && is_caught(body, call.id) &&
      !equals_fallback(in_.program_, body, call.id, result.without_deep_marks()) &&
      !is_in_condition(body, body.range(call.id)))
    warn_of_quirk(call, {quirk});
}

void Interpreter::Machine::warn_of_quirk(const Operands& operands, FoundQuirk found) {
  if (frame_.unchosen_arms > 0) return;
  const auto is_marked = [](const Value* value) { return any(value->deep_marks()); };
  if (frame_.in_marked_loop() || std::ranges::any_of(operands.values, is_marked)) found.line = 0;
  if (in_.options_.quirks == nullptr) return in_.host_.note(found.quirk, found.line);
  in_.options_.quirks->report(operands.module.body().range(operands.id), operands.module.path->text(), found.quirk,
                              found.line == 0 ? "" : fmt::format(" in line {} of the document", found.line));
}

}  // namespace pravo::runtime
