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
    const OpKind kind = body.inst(id).kind;
    // An operation fails for all its operands together, but each argument of a block, and each part of a template,
    // stands by itself.
    if (kind != OpKind::Object) consider(id, body.range(id));
    for (uint32_t n = 0; n < body.inst(id).operand_count; ++n)
      consider(kind == OpKind::Object || kind == OpKind::Template ? body.operand(id, n) : id, body.use_range(id, n));
  }
  return found;
}

// Those that `uses` depend on, in the order of their use.
std::vector<const VariableInfo*> variables_behind(const ModuleBody& body, std::vector<InstId> uses) {
  std::vector<const VariableInfo*> variables;
  std::vector<bool> seen;
  passes::walk_back(body, std::move(uses), seen, [&](InstId id) {
    const OpKind kind = body.inst(id).kind;
    if (kind == OpKind::Variable) variables.push_back(variable_of(body, id));
    return kind != OpKind::Variable && kind != OpKind::ModuleOut && resource_of(body, id) == nullptr;
  });
  // The walk visits the last operand first.
  std::ranges::reverse(variables);
  return variables;
}

bool has_nullable_attribute(const Type& type, const Defaults& defaults, std::string_view name) {
  const Defaults none;
  if (type.is_collection())
    return has_nullable_attribute(type.element(), defaults.element.empty() ? none : defaults.element.front(), name);
  const auto name_of = [](const auto& entry) { return entry.first.view(); };
  for (size_t i = 0; type.kind() == TypeKind::Object && i < type.keys().size(); ++i) {
    const std::string_view key = type.keys()[i];
    const auto given = std::ranges::find(defaults.values, key, name_of);
    if (key == name && type.is_optional(i) && type.elements()[i].is_primitive() &&
        (given == defaults.values.end() || given->second.is_null()))
      return true;
    const auto inner = std::ranges::find(defaults.attributes, key, name_of);
    if (has_nullable_attribute(type.elements()[i], inner == defaults.attributes.end() ? none : inner->second, name))
      return true;
  }
  return false;
}

// The arguments of `call` that give values to the variables which `uses` in the called module depend on.
std::vector<InstId> arguments_behind(const ModuleBody& callee, const ModuleCallInfo& call, std::vector<InstId> uses) {
  std::vector<InstId> arguments;
  for (const VariableInfo* variable : variables_behind(callee, std::move(uses)))
    for (const auto& [name, argument] : call.args)
      if (name == variable->name) arguments.push_back(argument);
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

std::optional<OptionalAttribute> find_null_attribute(const Program& program, const std::string& address,
                                                     SourceRange range) {
  const std::vector<const ModuleCallInfo*> calls = calls_leading_to(program, address);
  const ModuleBody& body = program.body(calls.empty() ? ModuleId(0) : calls.back()->target);
  InstId part;
  for (uint32_t i = 0; i < body.insts.size(); ++i)
    for (uint32_t n = 0; body.inst(InstId(i)).kind == OpKind::Template && n < body.inst(InstId(i)).operand_count; ++n)
      if (body.use_range(InstId(i), n) == range) part = body.operand(InstId(i), n);
  while (part.valid() && body.inst(part).kind == OpKind::Local) part = body.operand(part, 0);
  if (!part.valid() || body.inst(part).kind != OpKind::Attr) return std::nullopt;
  const NameId name(body.inst(part).payload);
  std::vector<const VariableInfo*> variables = variables_behind(body, {part});
  std::erase_if(variables, [&](const VariableInfo* variable) {
    return !has_nullable_attribute(variable->type.type, variable->type.defaults, program.text(name));
  });
  if (variables.size() != 1) return std::nullopt;
  return OptionalAttribute{variables.front(), name};
}

std::vector<SourceRange> find_causing_arguments(const Program& program, const std::string& address, SourceRange range) {
  const std::vector<const ModuleCallInfo*> calls = calls_leading_to(program, address);
  if (calls.empty() || !range.valid()) return {};
  std::vector<InstId> uses{expression_at(program.body(calls.back()->target), range)};
  if (!uses.front().valid()) return {};
  if (const std::optional<OptionalAttribute> attribute = find_null_attribute(program, address, range))
    uses = {attribute->variable->inst};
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
