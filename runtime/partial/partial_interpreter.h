// The interpreter without providers or a state, and with a budget (docs/decisions/partial-evaluation.md).
#pragma once

#include <string>

#include "passes/analysis/static_modules.h"
#include "runtime/interp/interpreter.h"
#include "runtime/partial/configured_objects.h"

namespace pravo::runtime {

// What the evaluations of one root share.
struct PartialRoot {
  // `schemas` must be those of the installed providers, and may be null. `path` is absolute.
  PartialRoot(const Program& program, SchemaSource* schemas, EvalHost& host, std::string path)
      : modules(program), objects(program, schemas), files(host), directory(std::move(path)) {}

  passes::StaticModules modules;
  ConfiguredObjects objects;
  BodyLayouts layouts;
  EvalHost& files;
  std::string directory;
  ValueMarker marker;           // see InterpreterOptions::mark_value
  bool knows_arguments = true;  // false: objects are wholly unknown
  // Gives the outputs for the configuration of a `terraform_remote_state`, or an unknown value. May be empty.
  std::function<Value(const Value&)> read_state;
};

// One at a time for each root.
class PartialInterpreter final : private EffectSource {
 public:
  PartialInterpreter(PartialRoot& root, InterpreterOptions options);

  Interpreter& get() { return interpreter_; }
  bool has_budget() const { return root_.files.steps_left() > 0; }
  bool is_complete() const { return has_budget() && !has_skipped_; }

 private:
  InterpreterOptions completed(InterpreterOptions options);
  void pay_for_rows(ModuleInstance& module, InstId expand, Domain& domain);
  bool reads_state(const ResourceInfo& info) const;

  bool needs_config(const ModuleInstance& module, uint32_t resource) override;
  EffectResult instance(ModuleInstance& module, uint32_t resource, uint32_t row) override;
  EffectResult all_instances(ModuleInstance& /*module*/, uint32_t /*resource*/) override {
    return {EffectResult::State::Ready, {}, 0};
  }
  Result<Value> call_provider_function(std::string_view /*name*/, std::span<const Value> /*arguments*/) override {
    return Value::unknown();
  }

  PartialRoot& root_;
  const bool knows_arguments_;
  const EvalHost::Budget budget_;
  bool has_skipped_ = false;
  Interpreter interpreter_;
};

}  // namespace pravo::runtime
