#include "runtime/exec/plan/moves/move_sources.h"

#include <algorithm>
#include <unordered_map>

#include "ir/diagnostics/runtime.h"
#include "ir/program/language_traits.h"

namespace pravo::runtime {

namespace {

bool declares_call(const Program& program, const ModuleInstance& module, std::string_view name) {
  return std::ranges::any_of(module.body().calls,
                             [&](const ModuleCallInfo& call) { return program.text(call.name) == name; });
}

// A resource, or the instance of it that `end` names.
bool declares(const Program& program, const DependencyGraph& graph, InstanceTable& instances,
              const ModuleInstance& module, const passes::MoveEnd& end) {
  if (traits_of(program).path_addresses) return graph.find(end.name) != kNoNode;
  const NodeIndex n = graph.find(end.static_text());
  if (n == kNoNode || !end.key) return n != kNoNode;
  const size_t rows = instances.group(module, graph[n].resource).rows.size();
  if (rows == 0 || !graph.info(n).expand.valid()) return rows > 0 && end.key->is_none();
  return domain_of(module, graph[n].resource).find(*end.key) < rows;
}

}  // namespace

void check_move_sources(std::span<const passes::MoveStatement> moves, Interpreter& interpreter,
                        const DependencyGraph& graph, InstanceTable& instances, Diagnostics& diags) {
  if (moves.empty()) return;
  std::unordered_map<std::string, ModuleInstance*> modules;
  std::unordered_map<uint32_t, std::vector<const ModuleInstance*>> instances_of;  // by static module
  for (size_t m = 0; m < interpreter.module_count(); ++m) {
    ModuleInstance& module = interpreter.module(static_cast<uint32_t>(m));
    modules.emplace(module.path->text(), &module);
    instances_of[module.static_module].push_back(&module);
  }
  for (const passes::MoveStatement& statement : moves) {
    const passes::MoveEnd& from = statement.from;
    // The module with the block may have many instances; one that still has the object is enough.
    const bool there = std::ranges::any_of(instances_of[statement.module], [&](const ModuleInstance* scope) {
      std::vector<ModulePath::Step> steps = scope->path->steps();
      const size_t around = from.modules.size() - (from.is_resource ? 0 : 1);
      for (size_t i = statement.depth; i < around; ++i) steps.push_back({from.modules[i].name, *from.modules[i].key});
      auto found = modules.find(ModulePath(steps).text());
      if (found == modules.end()) return false;
      if (from.is_resource) return declares(interpreter.program(), graph, instances, *found->second, from);
      if (!from.modules.back().key)
        return declares_call(interpreter.program(), *found->second, from.modules.back().name);
      steps.push_back({from.modules.back().name, *from.modules.back().key});
      return modules.contains(ModulePath(std::move(steps)).text());
    });
    if (!there) continue;
    auto report = diags.emit(statement.range, diag::MovedInstanceDeclared, from.text(), statement.to.text());
    if (statement.is_whole()) report.help("remove the declaration, or the `moved` block");
  }
}

}  // namespace pravo::runtime
