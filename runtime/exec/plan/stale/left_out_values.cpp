#include "runtime/exec/plan/stale/left_out_values.h"

#include "runtime/exec/plan/causes/value_causes.h"

namespace pravo::runtime {

namespace {

// Recorded objects may have marks that the analysis does not predict.
InterpreterOptions without_oracle(InterpreterOptions options) {
  options.oracle = nullptr;
  return options;
}

}  // namespace

LeftOutValues::LeftOutValues(const PlanParts& parts)
    : with_(parts),
      host_(host_options(parts.context, parts.plan, false)),
      interpreter_(parts.context.program, *this, host_, without_oracle(interpreter_options(parts.context, false))) {
  // An expansion adds modules, each after its caller.
  for (uint32_t m = 0; m < interpreter_.module_count(); ++m) {
    ModuleInstance& module = interpreter_.module(m);
    for (uint32_t call = 0; call < module.body().calls.size(); ++call) interpreter_.expand_call(module, call);
    for (Evaluated result; const ResourceInfo& info : module.body().resources)
      interpreter_.expand(module, info.expand, result);
  }
}

EffectResult LeftOutValues::instance(ModuleInstance& module, uint32_t resource, uint32_t row) {
  const InstanceAddress address = instance_address(interpreter_, module, resource, row);
  const StateInstance* recorded = with_.plan.prior.find(address);
  const Schema* schema = with_.walk.schema(module.body().resources[resource]);
  Result<Value> value = Value::unknown();
  if (const InstanceChange* change = find_change(with_.plan.changes, address))
    value = change->after;
  else if (recorded != nullptr && recorded->current && schema != nullptr)
    value = decode_object(*recorded->current, schema->block);
  return {EffectResult::State::Ready, value.ok() ? *value : Value::unknown(), 0};
}

}  // namespace pravo::runtime
