#include "passes/fold/named_secrets.h"

#include <set>
#include <vector>

#include "ir/base/secret_names.h"
#include "ir/program/walk.h"

namespace pravo::passes {

bool reads_named_secret(const Program& program, const ModuleBody& body, InstId value) {
  std::set<uint32_t> seen;
  for (std::vector<InstId> todo{value}; !todo.empty();) {
    const InstId id = todo.back();
    todo.pop_back();
    if (!id.valid() || !seen.insert(id.index).second) continue;
    const Inst& inst = body.inst(id);
    const bool is_named = inst.kind == OpKind::Variable || inst.kind == OpKind::Local || inst.kind == OpKind::Attr;
    if (is_named && is_masked_name(program.text(NameId(inst.payload)))) return true;
    for_each_dependency(body, id, [&](InstId source, DependencyKind) { todo.push_back(source); });
  }
  return false;
}

std::string without_named_secrets(const Program& program, const ModuleBody& body, InstId value, std::string message) {
  if (!reads_named_secret(program, body, value)) return message;
  for (size_t open = message.find('`'); open != std::string::npos;) {
    size_t close = message.find('`', open + 1);
    if (close == std::string::npos) break;
    const std::string quoted = message.substr(open + 1, close - open - 1);
    if (!program.names->find(quoted).valid()) {
      // The value may hold a backquote itself.
      close = message.rfind('`');
      return message.replace(open + 1, close - open - 1, "...");
    }
    open = message.find('`', close + 1);
  }
  return message;
}

}  // namespace pravo::passes
