// Instances of resources as a state records them: what a prompt sees, where nothing is planned or read.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "runtime/interp/interpreter.h"
#include "runtime/provider/provider.h"
#include "runtime/state/state.h"

namespace pravo::runtime {

// A resource that the state does not know is wholly unknown. One with `count` or `for_each` has the instances that are
// recorded, whatever the configuration would make now. An ephemeral resource is never opened: its value is unknown.
class StateEffects : public EffectSource {
 public:
  StateEffects(const Program& program, provider::Registry& providers, const State& state)
      : program_(program), providers_(providers), state_(state) {}

  EffectResult instance(ModuleInstance& module, uint32_t resource, uint32_t row) override;
  EffectResult all_instances(ModuleInstance& module, uint32_t resource) override;
  std::optional<Value> collection(ModuleInstance& module, uint32_t resource) override;
  // Nothing also if no instance is recorded: only the expansion tells whether there should be one.
  std::optional<Value> known_collection(ModuleInstance& module, uint32_t resource) {
    std::optional<Value> all = collection(module, resource);
    return all && all->is_unknown() ? std::nullopt : all;
  }
  // The recorded instances of an expanded resource whose keys are of the right kind, but no longer configured.
  Surplus unconfigured(const ModuleInstance& module, uint32_t resource,
                       const std::function<bool(const InstanceAddress&)>& wanted);
  Result<Value> call_provider_function(std::string_view name, std::span<const Value> arguments) override;
  // From now on, what needs a function of a provider fails.
  void refuse_functions() { refuses_functions_ = true; }

  // The state is the outcome of a plan, so it has exactly the instances that the configuration has.
  void assume_planned() { is_planned_ = true; }

  // All recorded objects that hold secrets.
  std::vector<Value> secrets() const;

  // Recorded objects that could not be read so far. Where one is needed, what needs it is unknown.
  const std::vector<Diagnostic>& failures() const { return failures_; }

 private:
  const StateResource* recorded(const ModuleInstance& module, const ResourceInfo& info,
                                const InstanceKey& key = {}) const;
  const Schema* schema_of(const StateResource& resource) const;
  Value decode(const StateResource& resource, const StateInstance& instance, const ResourceInfo& info);

  const Program& program_;
  provider::Registry& providers_;
  const State& state_;
  std::map<std::pair<const ModuleInstance*, uint32_t>, Value> collections_;  // by module instance and resource
  std::vector<Diagnostic> failures_;
  bool refuses_functions_ = false;
  bool is_planned_ = false;
};

}  // namespace pravo::runtime
