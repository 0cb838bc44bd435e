#include "runtime/partial/table_lookups.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "ir/program/walk.h"
#include "runtime/support/diagnose.h"

namespace pravo::runtime {

namespace {

constexpr unsigned kLongestLookup = 16;
constexpr size_t kLargestTable = 100;

// By InstId: whether it is a part of one of these expressions.
std::vector<bool> parts_of(const ModuleBody& body, std::vector<InstId> todo) {
  std::vector<bool> found(body.insts.size());
  while (!todo.empty()) {
    const InstId id = todo.back();
    todo.pop_back();
    const OpKind kind = body.inst(id).kind;
    const bool is_named =
        kind == OpKind::Local || op_info(kind).payload == PayloadKind::Resource || kind == OpKind::ModuleOut;
    if (found[id.index] || is_named) continue;
    found[id.index] = true;
    for (const uint32_t operand : body.operand_indexes(id)) todo.emplace_back(operand);
  }
  return found;
}

// By InstId: whether the root certainly evaluates it. An expression of a repeated block may be over no domain.
std::vector<bool> evaluated_instructions(Interpreter& interpreter) {
  const ModuleBody& body = interpreter.root().body();
  std::vector<InstId> expressions;
  for (const InstId id : top_insts(body)) {
    const Inst& inst = body.inst(id);
    if (inst.kind != OpKind::Local && inst.kind != OpKind::Output && inst.kind != OpKind::ModuleArg &&
        inst.kind != OpKind::Resource && inst.kind != OpKind::Data && !is_expand(inst.kind))
      continue;
    Evaluated ignored;
    const Domain* domain = interpreter.expand(interpreter.root(), inst.domain, ignored);
    if (domain != nullptr && domain->rows > 0) expressions.push_back(body.operand(id, 0));
  }
  return parts_of(body, std::move(expressions));
}

std::vector<Value> attributes_of_entries(const std::vector<Value>& entries, std::string_view name) {
  std::vector<Value> found;
  for (const Value& entry : entries)
    if (Result<Value> value = attribute(entry, name); value.ok()) found.push_back(std::move(*value));
  return found;
}

// The values that it may have, if it is a part of an unknown entry of a known table. Otherwise none.
std::vector<Value> table_entries(Interpreter& interpreter, InstId id, unsigned depth = 0) {
  ModuleInstance& root = interpreter.root();
  const ModuleBody& body = root.body();
  const Inst& inst = body.inst(id);
  if (depth == kLongestLookup || inst.domain.valid()) return {};
  if (inst.kind == OpKind::Local) return table_entries(interpreter, body.operand(id, 0), depth + 1);
  if (inst.kind == OpKind::Attr)
    return attributes_of_entries(table_entries(interpreter, body.operand(id, 0), depth + 1),
                                 interpreter.program().text(NameId(inst.payload)));
  if (inst.kind != OpKind::Index) return {};
  if (const Evaluated key = interpreter.evaluate(root, body.operand(id, 1)); !key.ready() || key.value.is_known())
    return {};
  const Value table = interpreter.evaluate(root, body.operand(id, 0)).value;
  if (!table.is_compound() || table.length() > kLargestTable || any(table.marks())) return {};
  return {table.elements().begin(), table.elements().end()};
}

}  // namespace

std::vector<bool> guarded_instructions(const Program& program, const ModuleBody& body) {
  std::vector<InstId> todo;
  for (const InstId id : top_insts(body)) {
    const Inst& inst = body.inst(id);
    const std::string_view function = inst.kind == OpKind::Call ? program.text(NameId(inst.payload)) : "";
    const auto is = [&](BinaryOp op) {
      return inst.kind == OpKind::Binary && inst.payload == static_cast<uint32_t>(op);
    };
    if (function.ends_with("try") || function.ends_with("can") || is(BinaryOp::And) || is(BinaryOp::Or))
      todo.push_back(id);
  }
  return parts_of(body, std::move(todo));
}

std::vector<Diagnostic> failing_table_lookups(Interpreter& interpreter) {
  const Program& program = interpreter.program();
  const ModuleBody& body = interpreter.root().body();
  std::vector<bool> guarded;
  std::vector<bool> evaluated;
  std::vector<Diagnostic> failures;
  for (const InstId id : top_insts(body)) {
    if (body.inst(id).kind != OpKind::Attr) continue;
    const std::string_view name = program.text(NameId(body.inst(id).payload));
    const std::vector<Value> entries = table_entries(interpreter, body.operand(id, 0));
    if (entries.empty() ||
        std::ranges::any_of(entries, [&](const Value& entry) { return attribute(entry, name).ok(); }))
      continue;
    if (guarded.empty()) guarded = guarded_instructions(program, body);
    if (evaluated.empty()) evaluated = evaluated_instructions(interpreter);
    if (evaluated[id.index] && !guarded[id.index])
      failures.push_back(make_diagnostic(body.range(id), "", diag::EvaluationFailed,
                                         fmt::format("no entry of the table has an attribute `{}`", name)));
  }
  return failures;
}

std::vector<Diagnostic> indexes_of_single_resources(const Program& program, const ModuleBody& body) {
  std::vector<bool> guarded;
  std::vector<Diagnostic> failures;
  for (const InstId id : top_insts(body)) {
    if (body.inst(id).kind != OpKind::Index) continue;
    const ResourceInfo* resource = resource_of(body, body.operand(id, 0));
    const TypeId key = body.inst(body.operand(id, 1)).type;
    if (resource == nullptr || resource->expand.valid() || !key.valid() || program.type(key).kind() != TypeKind::Number)
      continue;
    if (guarded.empty()) guarded = guarded_instructions(program, body);
    if (!guarded[id.index])
      failures.push_back(make_diagnostic(
          body.use_range(id, 1), "", diag::EvaluationFailed,
          fmt::format("`{}` has no `count`, so it cannot be indexed", resource_address(program, *resource))));
  }
  return failures;
}

}  // namespace pravo::runtime
