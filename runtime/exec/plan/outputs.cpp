#include "runtime/exec/plan/outputs.h"

#include <unordered_set>

#include "runtime/exec/plan/unapplied_arguments.h"
#include "runtime/plan/stored_numbers.h"

namespace pravo::runtime {

Step<> plan_output(const PlanParts& with, TaskId id) {
  Task task = with.tasks[id];
  ModuleInstance& module = *task.module;
  const ModuleBody& body = module.body();
  const OutputInfo& info = body.outputs[task.item];
  std::string name(with.context.program.text(info.name));
  std::string local = address_of(with.context.program, NameKind::Output, info.name);
  PRAVO_AWAIT(with.walk.check_output_preconditions(id));
  Evaluated result = with.interpreter.evaluate(module, info.inst);
  PRAVO_AWAIT(with.walk.settle(id, result));
  if (any(body.inst(info.inst).marks & MarkSet::Ephemeral)) return {};  // of a module under test
  if (!with.walk.is_recordable(result.value, body.use_range(info.inst, 0), local)) return Halt::Failed;
  const bool is_unapplied = PRAVO_AWAIT(reads_unapplied_argument(with, id, info.inst));
  bool declared = with.walk.shown_as_sensitive(module, info);
  Value after = PRAVO_AWAIT(with.walk.output_to_record(info, result.value));
  PRAVOC_CHECK(!any(result.value.deep_marks() & MarkSet::Ephemeral));
  const auto found = with.plan.prior.outputs.find(name);
  const StateOutput* recorded = found == with.plan.prior.outputs.end() ? nullptr : &found->second;
  // The last value stays, unless that would expose a sensitive one.
  if (is_unapplied)
    after = recorded != nullptr && (declared || !recorded->sensitive) ? recorded->value.without_deep_marks()
                                                                      : Value::null(Type());
  // An output that was unknown at plan is recorded with all digits.
  if (!with.has_paths && (recorded == nullptr || !recorded->value.without_deep_marks().equals_raw(after)))
    after = with_planned_fractions(after);
  with.builder.add_output(make_output_change(std::move(name), recorded, std::move(after), declared));
  return {};
}

void plan_removed_outputs(const PlanParts& with) {
  // An output that could not be evaluated is not gone.
  std::unordered_set<std::string_view> declared;
  if (!with.is_destroy())
    for (const OutputInfo& info : with.modules.body(0).outputs) declared.insert(with.context.program.text(info.name));
  for (const auto& [name, output] : with.plan.prior.outputs)
    if (!declared.contains(name))
      with.builder.add_output({name, Action::Delete, output.value.without_deep_marks(), {}, output.sensitive});
}

}  // namespace pravo::runtime
