#include "runtime/exec/core/selected_outputs.h"

#include <map>
#include <optional>
#include <utility>
#include <vector>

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

}  // namespace

SelectedOutputs selected_outputs(const Program& program, const ModuleBody& body, InstId data) {
  std::multimap<uint32_t, InstId> users;
  for (uint32_t i = 0; i < body.insts.size(); ++i)
    for (const uint32_t operand : body.operand_indexes(InstId(i))) users.emplace(operand, InstId(i));
  SelectedOutputs out;
  std::set<std::pair<uint32_t, bool>> seen;
  // With each value, whether it is the outputs, or something that holds them.
  for (std::vector<std::pair<uint32_t, bool>> todo{{data.index, false}}; !todo.empty();) {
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
        return {.names = {}, .is_whole = true};
      }
    }
  }
  return out;
}

}  // namespace pravo::runtime
