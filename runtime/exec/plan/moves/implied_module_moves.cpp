#include "runtime/exec/plan/moves/implied_module_moves.h"

#include <algorithm>
#include <map>
#include <string>
#include <unordered_set>

#include "ir/program/walk.h"

namespace pravo::runtime {

namespace {

// The keys of the outer steps stay open.
passes::MoveEnd module_end(const ModulePath& path, size_t last, const InstanceKey& key) {
  passes::MoveEnd end;
  for (size_t i = 0; i <= last; ++i) end.modules.push_back({path.steps()[i].name, std::nullopt});
  end.modules.back().key = key;
  return end;
}

}  // namespace

void add_implied_module_moves(const passes::StaticModules& modules, const State& state,
                              std::vector<passes::MoveStatement>& statements) {
  const Program& program = modules.program();
  std::map<uint32_t, passes::MoveStatement> implied;  // by the called module
  std::unordered_set<const ModulePath*> seen;
  state.for_each([&](const StateResource& resource) {
    const ModulePath& path = *resource.address.module;
    if (!seen.insert(&path).second) return;
    uint32_t module = 0;
    for (size_t i = 0; i < path.steps().size(); ++i) {
      const ModulePath::Step& step = path.steps()[i];
      const ModuleBody& body = modules.body(module);
      const NameId name = program.names->find(step.name);
      const auto call = std::ranges::find(body.calls, name, &ModuleCallInfo::name);
      if (call == body.calls.end()) return;
      const uint32_t child = modules[module].children[static_cast<size_t>(call - body.calls.begin())];
      if (child == UINT32_MAX) return;
      const InstanceKey::Kind kind = key_kind(body, call->expand);
      const bool gains = step.key.is_none() && kind == InstanceKey::Kind::Number;
      const bool loses = step.key == InstanceKey::at(0) && kind == InstanceKey::Kind::None;
      if ((gains || loses) && (program.dialect == Dialect::OpenTofu || is_enabled_switch(body, call->expand))) {
        const InstanceKey now = gains ? InstanceKey::at(0) : InstanceKey::none();
        implied.insert({child, {module_end(path, i, step.key), module_end(path, i, now), module, i, call->range}});
      }
      module = child;
    }
  });
  if (implied.empty()) return;
  std::unordered_set<std::string> named;
  for (const passes::MoveStatement& statement : statements)
    for (const passes::MoveEnd* end : {&statement.from, &statement.to})
      if (!end->is_resource) named.insert(end->static_text());
  for (auto& [child, statement] : implied)
    if (!named.contains(statement.from.static_text())) statements.push_back(std::move(statement));
}

}  // namespace pravo::runtime
