#include "runtime/exec/core/selected_outputs.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "ir/program/walk.h"
#include "runtime/exec/core/declared_block.h"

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

void add_uses_of_callee(const Program& program, const ModuleBody& body, InstId argument, bool is_outputs,
                        SelectedOutputs& out) {
  for (const ModuleCallInfo& call : body.calls)
    for (const auto& [name, inst] : call.args) {
      if (inst != argument || !call.target.valid()) continue;
      const ModuleBody& callee = program.body(call.target);
      const auto variable = std::ranges::find(callee.variables, name, &VariableInfo::name);
      if (variable == callee.variables.end()) continue;
      SelectedOutputs inner = follow_outputs(program, callee, variable->inst, is_outputs);
      out.names.merge(inner.names);
      out.has_computed_name |= inner.has_computed_name;
      out.is_enumerated |= inner.is_enumerated;
      // The conversion to a type reads outputs too.
      out.is_whole |= inner.is_whole || !variable->type.type.is_dynamic();
      return;
    }
  out.is_whole = true;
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
      } else if (!is_outputs && (is_expand(user.kind) || user.kind == OpKind::Splat || user.kind == OpKind::ForList ||
                                 user.kind == OpKind::ForObject)) {
        // A loop over the instances.
        for (auto [inner, last] = users.equal_range(at->second.index); inner != last; ++inner)
          if (body.inst(inner->second).kind == OpKind::Each) todo.emplace_back(inner->second.index, false);
      } else if (selects && user.kind != OpKind::Attr && name == "outputs") {
        out.is_whole = true;  // or the key of an instance
      } else if (selects || (!is_outputs && calls_any(program, user, {"one"})) || user.kind == OpKind::Local ||
                 user.kind == OpKind::Use || user.kind == OpKind::At || (user.kind == OpKind::Collect && !is_outputs)) {
        todo.emplace_back(at->second.index, is_outputs || (user.kind == OpKind::Attr && name == "outputs"));
      } else if (user.kind == OpKind::ModuleArg) {
        add_uses_of_callee(program, body, at->second, is_outputs, out);
      } else {
        out.is_whole = true;
        if (user.kind == OpKind::Convert || user.kind == OpKind::Collect ||
            calls_any(program, user, {"merge", "tomap"}))
          todo.emplace_back(at->second.index, is_outputs);
        const bool enumerates = user.kind == OpKind::ForList || user.kind == OpKind::ForObject ||
                                is_expand(user.kind) || calls_any(program, user, {"keys", "length", "values"});
        out.is_enumerated |= is_outputs && enumerates;
      }
    }
  }
  return out;
}

}  // namespace

SelectedOutputs selected_outputs(const Order& order, const ResourceAddress& reader) {
  const NodeIndex block = declared_block(order.graph, reader);
  if (block == kNoNode) return {};
  return selected_outputs(order.modules.program(), order.modules.body(order.graph[block].module),
                          order.graph.info(block).inst);
}

SelectedOutputs selected_outputs(const Program& program, const ModuleBody& body, InstId data) {
  return follow_outputs(program, body, data, false);
}

}  // namespace pravo::runtime
