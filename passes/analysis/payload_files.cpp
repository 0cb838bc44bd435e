#include "passes/analysis/payload_files.h"

#include <map>
#include <set>
#include <string_view>
#include <vector>

#include <llvm/ADT/STLExtras.h>

#include "ir/functions/functions.h"
#include "ir/program/walk.h"

namespace pravo::passes {

namespace {

constexpr std::string_view kPathFunctions[] = {"abspath", "format", "join", "pathexpand"};

bool is_fixed_path(const Program& program, const ModuleBody& body, InstId path) {
  std::set<uint32_t> seen;
  std::vector<InstId> parts{path};
  for (size_t i = 0; i < parts.size(); ++i) {
    const Inst& inst = body.inst(parts[i]);
    const auto name = [&] { return program.text(NameId(inst.payload)); };
    const bool is_fixed = inst.kind == OpKind::Meta   ? name().starts_with("path.")
                          : inst.kind == OpKind::Call ? llvm::is_contained(kPathFunctions, name())
                                                      : inst.kind == OpKind::Const || inst.kind == OpKind::Local ||
                                                            inst.kind == OpKind::Template || inst.kind == OpKind::Tuple;
    if (!is_fixed) return false;
    for (const uint32_t operand : body.operand_indexes(parts[i]))
      if (seen.insert(operand).second) parts.emplace_back(operand);
  }
  return true;
}

bool carries_payload(const Program& program, const Inst& inst) {
  constexpr OpKind kCarriers[] = {OpKind::Local,  OpKind::Template, OpKind::Object,  OpKind::Tuple,
                                  OpKind::Blocks, OpKind::Attr,     OpKind::Convert, OpKind::MarkAdd};
  if (inst.kind != OpKind::Call) return llvm::is_contained(kCarriers, inst.kind);
  const std::optional<FunctionId> function = find_function(program.text(NameId(inst.payload)));
  if (!function) return false;
  const FunctionInfo& info = function_info(*function);
  return info.content != ResultContent::Other || info.marks == MarkTransfer::Concat ||
         info.marks == MarkTransfer::Merge || function == FunctionId::Tomap;
}

bool receives_payload(const ModuleBody& body, InstId id) {
  const Inst& inst = body.inst(id);
  if (inst.kind != OpKind::Use)
    return resource_of(body, id) != nullptr || inst.kind == OpKind::Output || inst.kind == OpKind::ModuleArg;
  const auto use = static_cast<UseKind>(inst.flags);
  return use == UseKind::Provisioner || use == UseKind::Connection;
}

// A value without a user is not passed on: it can only be there to fail.
bool is_only_passed_on(const Program& program, const ModuleBody& body, InstId call) {
  std::map<InstId, std::vector<InstId>> users;
  for (InstId id(0); id.index < body.insts.size(); ++id.index)
    for (const uint32_t operand : body.operand_indexes(id)) users[InstId(operand)].push_back(id);
  std::set<InstId> seen;
  std::vector<InstId> values{call};
  for (size_t i = 0; i < values.size(); ++i) {
    const auto found = users.find(values[i]);
    if (found == users.end()) return false;
    for (const InstId user : found->second) {
      if (receives_payload(body, user)) continue;
      if (!carries_payload(program, body.inst(user))) return false;
      if (seen.insert(user).second) values.push_back(user);
    }
  }
  return true;
}

}  // namespace

bool is_path_of_payload(const Program& program, SourceRange path) {
  bool is_found = false;
  for (const auto& body : program.bodies)
    for (InstId id(0); id.index < body->insts.size(); ++id.index) {
      const Inst& inst = body->inst(id);
      if (inst.kind != OpKind::Call || inst.operand_count == 0 || !(body->use_range(id, 0) == path)) continue;
      const std::optional<FunctionId> function = find_function(program.text(NameId(inst.payload)));
      is_found = function && (function_info(*function).purity == Purity::Files || function == FunctionId::Templatefile);
      if (!is_found || !is_fixed_path(program, *body, body->operand(id, 0)) || !is_only_passed_on(program, *body, id))
        return false;
    }
  return is_found;
}

}  // namespace pravo::passes
