#include "passes/fold/written_paths.h"

#include <vector>

namespace pravo::passes {

namespace {

// Locals may form cycles and long chains.
constexpr unsigned kMaxPathParts = 100;

}  // namespace

InstId behind_locals(const ModuleBody& body, InstId id) {
  for (unsigned steps = 0; body.inst(id).kind == OpKind::Local && steps < kMaxPathParts; ++steps)
    id = body.operand(id, 0);
  return id;
}

std::optional<std::string> written_path(const Program& program, const ModuleBody& body, InstId id) {
  std::string path;
  std::vector<InstId> parts{id};
  for (unsigned steps = 0; !parts.empty(); ++steps) {
    if (steps == kMaxPathParts) return std::nullopt;
    const InstId part = behind_locals(body, parts.back());
    parts.pop_back();
    const Inst& inst = body.inst(part);
    if (inst.kind == OpKind::Template) {
      for (uint32_t n = inst.operand_count; n > 0; --n) parts.push_back(body.operand(part, n - 1));
    } else if (inst.kind == OpKind::Const && body.constant(part).kind() == ValueKind::String) {
      path += body.constant(part).as_string();
    } else if (inst.kind == OpKind::Meta && program.text(NameId(inst.payload)) == "path.module") {
      path += body.directory;
    } else if (inst.kind == OpKind::Meta && program.text(NameId(inst.payload)) == "path.root") {
      path += program.body(ModuleId(0)).directory;
    } else {
      return std::nullopt;
    }
  }
  return path;
}

}  // namespace pravo::passes
