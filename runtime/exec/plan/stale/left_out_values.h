// Evaluates what a partial plan leaves out, from the planned and the recorded objects. It calls no provider.
#pragma once

#include "runtime/exec/core/value_tracer.h"
#include "runtime/exec/plan/parts/plan_parts.h"
#include "runtime/exec/plan/parts/regular_files_host.h"

namespace pravo::runtime {

// The changes of the plan must be sorted.
class LeftOutValues final : private EffectSource {
 public:
  explicit LeftOutValues(const PlanParts& parts);
  // It has all instances that the configuration declares, as far as they are known.
  Interpreter& interpreter() { return interpreter_; }

 private:
  EffectResult instance(ModuleInstance& module, uint32_t resource, uint32_t row) override;
  EffectResult all_instances(ModuleInstance&, uint32_t) override { return {EffectResult::State::Ready, {}, 0}; }
  Result<Value> call_provider_function(std::string_view, std::span<const Value>) override { return Value::unknown(); }

  const PlanParts& with_;
  RegularFilesHost host_;
  Interpreter interpreter_;
};

}  // namespace pravo::runtime
