#include "runtime/exec/core/selected_outputs.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "ir/program/walk.h"

namespace pravo::runtime {

namespace {

// Of an attribute access, an index or a call of `lookup`. Nothing if it is computed.
std::optional<std::string> selected_name(const Program& program, const ModuleBody& body, InstId selector) {
  const Inst& inst = body.inst(selector);
  if (inst.kind == OpKind::Attr) return std::string(program.text(NameId(inst.payload)));
  if (body.operand_indexes(selector).size() < 2) return std::nullopt;
  const InstId key = body.operand(selector, 1);
  if (body.inst(key).kind != OpKind::Const || body.constant(key).kind() != ValueKind::String) return std::nullopt;
  return std::string(body.constant(key).as_string());
}

bool calls_any(const Program& program, const Inst& inst, std::initializer_list<std::string_view> functions) {
  return inst.kind == OpKind::Call && std::ranges::count(functions, program.text(NameId(inst.payload))) > 0;
}

SelectedOutputs follow_outputs(const Program& program, const ModuleBody& body, InstId start, bool starts_at_outputs);

bool callee_enumerates(const Program& program, const ModuleBody& body, InstId argument, bool is_outputs) {
  for (const ModuleCallInfo& call : body.calls)
    for (const auto& [name, inst] : call.args) {
      if (inst != argument || !call.target.valid()) continue;
      const ModuleBody& callee = program.body(call.target);
      const auto variable = std::ranges::find(callee.variables, name, &VariableInfo::name);
      return variable != callee.variables.end() &&
             follow_outputs(program, callee, variable->inst, is_outputs).is_enumerated;
    }
  return false;
}

SelectedOutputs follow_outputs(const Program& program, const ModuleBody& body, InstId start, bool starts_at_outputs) {
  std::multimap<uint32_t, InstId> users;
  for (uint32_t i = 0; i < body.insts.size(); ++i)
    for (const uint32_t operand : body.operand_indexes(InstId(i))) users.emplace(operand, InstId(i));
  SelectedOutputs out;
  std::set<std::pair<uint32_t, bool>> seen;
  // With each value, whether it is the outputs, or something that holds them.
  for (std::vector<std::pair<uint32_t, bool>> todo{{start.index, starts_at_outputs}}; !todo.empty();) {
    const auto [value, is_outputs] = todo.back();
    todo.pop_back();
    if (!seen.emplace(value, is_outputs).second) continue;
    for (auto [at, end] = users.equal_range(value); at != end; ++at) {
      const Inst& user = body.inst(at->second);
      const bool selects = user.kind == OpKind::Attr || user.kind == OpKind::Index ||
                           (user.kind == OpKind::Call && program.text(NameId(user.payload)) == "lookup" &&
                            body.operand(at->second, 0).index == value);
      const std::optional<std::string> name = selects ? selected_name(program, body, at->second) : std::nullopt;
      if (selects && is_outputs) {
        out.has_computed_name |= !name;
        if (name) out.names.insert(*name);
      } else if (selects || user.kind == OpKind::Local || user.kind == OpKind::Use || user.kind == OpKind::At ||
                 user.kind == OpKind::Collect) {
        todo.emplace_back(at->second.index, is_outputs || (user.kind == OpKind::Attr && name == "outputs"));
      } else {
        out.is_whole = true;
        if (user.kind == OpKind::Convert || calls_any(program, user, {"merge", "tomap"}))
          todo.emplace_back(at->second.index, is_outputs);
        const bool enumerates = user.kind == OpKind::ForList || user.kind == OpKind::ForObject ||
                                is_expand(user.kind) || calls_any(program, user, {"keys", "length", "values"});
        out.is_enumerated |= (is_outputs && enumerates) || (user.kind == OpKind::ModuleArg &&
                                                            callee_enumerates(program, body, at->second, is_outputs));
      }
    }
  }
  return out;
}

}  // namespace

SelectedOutputs selected_outputs(const Program& program, const ModuleBody& body, InstId data) {
  return follow_outputs(program, body, data, false);
}

}  // namespace pravo::runtime
