#include "frontend/terraform/lower/static_uses.h"

#include <vector>

#include <fmt/format.h>

#include "frontend/terraform/load/static_expr.h"
#include "ir/program/builder.h"

namespace pravo::lower {

void add_uses(const std::set<std::string>& used, ModuleId module, Program& program) {
  const ModuleBody& body = program.body(module);
  std::vector<InstId> operands;
  for (const VariableInfo& variable : body.variables)
    if (used.contains(fmt::format("var.{}", program.text(variable.name)))) operands.push_back(variable.inst);
  for (uint32_t i = 0; i < body.insts.size(); ++i)
    if (const Inst& inst = body.inst(InstId(i));
        inst.kind == OpKind::Local && used.contains(fmt::format("local.{}", program.text(NameId(inst.payload)))))
      operands.emplace_back(i);
  if (operands.empty()) return;
  Builder builder(program, module);
  builder.set_range(body.range(operands.front()));
  builder.add(OpKind::Tuple, program.intern(Type::dynamic()), operands);
}

void add_static_uses(const load::Configuration& configuration, const SourceManager& sources, Program& program) {
  for (uint32_t index = 0; index < configuration.modules.size(); ++index) {
    const load::Module& module = configuration.modules[index];
    std::set<std::string> used;
    auto add = [&](const load::Reference& reference) {
      if (!reference.steps.empty()) used.insert(fmt::format("{}.{}", reference.root, reference.steps[0].text));
    };
    for (const load::Expr expr : module.computed_selections()) load::each_reference(sources, expr, add);
    if (module.backend)
      for (const load::Attribute& attribute : module.backend->config.attributes)
        load::each_reference(sources, attribute.value, add);
    if (!used.empty()) add_uses(used, ModuleId(index), program);
  }
}

}  // namespace pravo::lower
