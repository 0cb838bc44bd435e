// Evaluates an argument of an instance again while a walk runs, with stand-ins for the inputs that no digest may cover.
#pragma once

#include <optional>

#include "passes/analysis/secret_sources.h"
#include "runtime/exec/plan/parts/regular_files_host.h"
#include "runtime/exec/plan/secrets/secret_recorder.h"
#include "runtime/exec/walk/walk.h"

namespace pravo::runtime {

struct RunningWalk {
  const RunContext& context;
  const Plan& plan;
  Walk& walk;
  Interpreter& interpreter;
  InstanceTable& instances;
  provider::Registry& registry;
};

// Whether an ephemeral resource has another value in each run: it generates one, or its arguments have one.
bool is_generated_anew(const RunningWalk& with, NodeIndex ephemeral);
// Likewise of a call, such as `uuid()` or `timestamp()`.
bool is_generated_anew(const Program& program, const Inst& inst);

class InputReplay final : private EffectSource {
 public:
  // With `secrets`, an argument has kWithheldText for each declared or likely secret, as in a review. Without, it has
  // its real parts, and a constant for what is generated anew.
  InputReplay(const RunningWalk& with, const passes::SecretSources* secrets);
  InputReplay(const InputReplay&) = delete;

  // Nothing if it cannot be evaluated so.
  std::optional<Value> argument(const InstanceAddress& address, const Path& path);

 private:
  InterpreterOptions options();
  ValueRef own_instance(const InstanceAddress& address);
  EffectResult instance(ModuleInstance& module, uint32_t resource, uint32_t row) override;
  EffectResult all_instances(ModuleInstance& /*module*/, uint32_t /*resource*/) override {
    return {EffectResult::State::Ready, {}, 0};
  }
  Result<Value> call_provider_function(std::string_view name, std::span<const Value> arguments) override {
    return with_.walk.call_provider_function(name, arguments);
  }

  const RunningWalk with_;
  const bool withholds_;
  const Program& program_ = with_.context.program;
  RegularFilesHost host_{host_options(with_.context, with_.plan, false)};
  SecretFlow flow_;
  SecretRecorder recorder_;
  Interpreter interpreter_{program_, *this, host_, options()};
};

}  // namespace pravo::runtime
