#include "tools/driver/check/causing_arguments.h"

#include <algorithm>

#include "ir/program/address_syntax.h"
#include "passes/analysis/slice.h"
#include "passes/order/dependencies.h"

namespace pravo::driver {

namespace {

// The innermost expression that has the range. Invalid if it is not in this module.
InstId expression_at(const ModuleBody& body, SourceRange range) {
  InstId found;
  uint32_t size = UINT32_MAX;
  const auto consider = [&](InstId id, SourceRange outer) {
    if (outer.file != range.file || range.begin < outer.begin || outer.end < range.end) return;
    // An index or a call points at the operand that it refuses, but its other operands are causes too.
    const bool may_refuse = body.inst(id).kind == OpKind::Index || body.inst(id).kind == OpKind::Call;
    if (outer.end - outer.begin < size || (may_refuse && outer.end - outer.begin == size)) found = id;
    size = std::min(size, outer.end - outer.begin);
  };
  for (uint32_t i = 0; i < body.insts.size(); ++i) {
    const InstId id(i);
    const bool is_object = body.inst(id).kind == OpKind::Object;
    // An operation fails for all its operands together, but each argument of a block stands by itself.
    if (!is_object) consider(id, body.range(id));
    for (uint32_t n = 0; n < body.inst(id).operand_count; ++n)
      consider(is_object ? body.operand(id, n) : id, body.use_range(id, n));
  }
  return found;
}

// The arguments of `call` that give values to the variables which `uses` in the called module depend on.
std::vector<InstId> arguments_behind(const ModuleBody& callee, const ModuleCallInfo& call, std::vector<InstId> uses) {
  std::vector<InstId> arguments;
  std::vector<bool> seen;
  passes::walk_back(callee, std::move(uses), seen, [&](InstId id) {
    const Inst& inst = callee.inst(id);
    if (inst.kind != OpKind::Variable) return resource_of(callee, id) == nullptr && inst.kind != OpKind::ModuleOut;
    for (const auto& [name, argument] : call.args)
      if (name == NameId(inst.payload)) arguments.push_back(argument);
    return false;
  });
  // The walk visits the last operand first.
  std::ranges::reverse(arguments);
  return arguments;
}

}  // namespace

std::vector<const ModuleCallInfo*> calls_leading_to(const Program& program, const std::string& address) {
  std::vector<const ModuleCallInfo*> calls;
  std::string rest = passes::without_keys(address) + '.';
  const auto prefix = [&](const ModuleCallInfo& call) {
    return address_of(program, NameKind::ModuleCall, call.name) + '.';
  };
  for (const ModuleBody* body = &program.body(ModuleId(0));;) {
    const auto call = std::ranges::find_if(body->calls, [&](const auto& one) { return rest.starts_with(prefix(one)); });
    if (call == body->calls.end() || !call->target.valid()) return calls;
    rest.erase(0, prefix(*call).size());
    calls.push_back(&*call);
    body = &program.body(call->target);
  }
}

std::vector<SourceRange> find_causing_arguments(const Program& program, const std::string& address, SourceRange range) {
  const std::vector<const ModuleCallInfo*> calls = calls_leading_to(program, address);
  if (calls.empty() || !range.valid()) return {};
  std::vector<InstId> uses{expression_at(program.body(calls.back()->target), range)};
  if (!uses.front().valid()) return {};
  std::vector<SourceRange> out;
  for (size_t depth = calls.size(); depth-- > 0;) {
    uses = arguments_behind(program.body(calls[depth]->target), *calls[depth], std::move(uses));
    if (uses.empty()) break;
    const ModuleBody& caller = program.body(depth == 0 ? ModuleId(0) : calls[depth - 1]->target);
    out.clear();
    for (const InstId argument : uses)
      if (is_own_code(caller)) out.push_back(caller.use_range(argument, 0));
    // A collection and its key are one cause, but to blame one of many arguments would be a guess.
    if (out.size() > 2) out.insert(out.begin(), calls[depth]->range);
  }
  return out;
}

}  // namespace pravo::driver
