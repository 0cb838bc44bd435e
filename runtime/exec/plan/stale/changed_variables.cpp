#include "runtime/exec/plan/stale/changed_variables.h"

#include <fmt/format.h>

#include "ir/program/walk.h"
#include "passes/analysis/secret_classifier.h"
#include "runtime/exec/core/declared_block.h"
#include "runtime/exec/plan/secrets/write_only_arguments.h"
#include "runtime/plan/secret_flow.h"

namespace pravo::runtime {

std::vector<std::pair<ValueRef, Value>> secret_variables_of(Interpreter& interpreter, ValueRef config,
                                                            const Path& argument) {
  std::vector<std::pair<ValueRef, Value>> out;
  ValueTracer tracer(interpreter);
  tracer.trace(config, part_at(argument), [&](const ValueTracer::Step& step) {
    const Inst& inst = step.value.instruction();
    if (inst.kind == OpKind::Variable && (any(inst.marks) || passes::suspicion_of(interpreter.program().text(
                                                                 NameId(inst.payload))) >= passes::Suspicion::Token))
      out.emplace_back(step.value, tracer.peek(step.value).value_or(Value()));
  });
  return out;
}

std::map<InstId, ChangedVariable> find_changed_variables(const PlanParts& parts) {
  std::map<InstId, ChangedVariable> out;
  for (const InstanceChange& change : parts.plan.changes) {
    if (!change.after.is_keyed() || change.action == Action::NoOp) continue;
    const bool exists = change.before.is_keyed();
    const NodeIndex block = declared_block(parts.graph, change.address.resource);
    const Schema* schema = block == kNoNode ? nullptr : parts.walk.schema(parts.graph.info(block));
    if (schema == nullptr || (!exists && !schema->block.any_write_only)) continue;
    const ValueRef at = find_in_walk(parts.interpreter, parts.graph, change.address).instance;
    if (at.module == nullptr) continue;
    const ValueRef config = config_of_instance(*at.module, at.instruction().payload, at.row);
    const auto message = [&](ValueRef variable, std::string_view verb) {
      return fmt::format("`{}` {} `{}`",
                         address_of(parts.context.program, NameKind::Variable, NameId(variable.instruction().payload)),
                         verb, change.address.to_string());
    };
    for (const WriteOnlyArgument& argument : write_only_arguments(schema->block, change.after)) {
      if (!sends(change, argument)) continue;
      const bool is_renewed =
          exists && (is_replace(change.action) || raises_version(change.before, change.after, argument));
      for (const auto& [variable, value] : secret_variables_of(parts.interpreter, config, argument.path))
        if (ChangedVariable& found = out[variable.inst]; is_renewed && found.message.empty())
          found.message = message(variable, "is sent again to");
    }
    for (size_t i = 0; exists && i < change.after.length(); ++i) {
      const std::string now = any(change.after.element(i).marks()) ? scalar_text(change.after.element(i)) : "";
      const Value* old = change.before.find(change.after.key(i));
      if (now.empty() || old == nullptr || scalar_text(*old).empty() || scalar_text(*old) == now) continue;
      for (const auto& [variable, value] :
           secret_variables_of(parts.interpreter, config, {PathStep::attribute(change.after.key(i))}))
        if (scalar_text(value) == now) out[variable.inst] = {message(variable, "changes in"), true};
    }
  }
  return out;
}

}  // namespace pravo::runtime
