// Which instance of a provider with `for_each` a task uses.
#include "ir/diagnostics/runtime.h"
#include "ir/value/convert.h"
#include "runtime/exec/walk/walk.h"
#include "runtime/mocks/test_doubles.h"

namespace pravo::runtime {

namespace {

// Empty if the value is a valid key.
std::string_view provider_key_fault(const Value& key) {
  if (any(key.deep_marks())) return "it is sensitive or ephemeral, and the key is shown and stored";
  if (key.is_unknown()) return "it depends on values that are known only after apply";
  if (key.is_null()) return "it is null";
  return convert(key, Type::string()).ok() ? "" : "a string is required";
}

}  // namespace

bool Walk::select_provider(TaskId task, ModuleInstance& module, InstId key, uint32_t row, ProviderUse& use,
                           bool& failed) {
  Interpreter& interpreter = interpreter_of(task);
  const Evaluated result = interpreter.evaluate(module, module.body().operand(key, 0), row);
  if (!settle(task, result, failed, interpreter)) return false;
  const SourceRange range = module.body().use_range(key, 0);
  if (const std::string_view fault = provider_key_fault(result.value); !fault.empty()) {
    diags_.emit(range, diag::InvalidProviderKey, fault);
    failed = true;
    return false;
  }
  const ProviderUse selected{
      configs_.instance(use.config, InstanceKey::named(convert(result.value, Type::string())->as_str())), use.recorded};
  uint32_t found = 0;
  if (!find_provider_row(task, selected, found, failed)) return false;
  failed = found == kNoIndex;
  if (failed)
    diags_.emit(range, diag::NoProviderInstance, configs_[selected.config].name);
  else
    use = selected;
  return !failed;
}

bool Walk::select_provider_of(TaskId task, ModuleInstance& module, uint32_t resource, uint32_t row, ProviderUse& use,
                              bool& failed) {
  failed = false;
  if (use.config == kNoConfig || !configs_[use.config].needs_key()) return true;
  const passes::ProviderKeySource source = configs_.key_source(module.static_module, resource);
  // Without a key no instance is found, which configure_provider() reports.
  if (!source.key.valid()) return true;
  ModuleInstance* scope = &module;
  for (; scope->static_module != source.module; scope = scope->parent) row = scope->row;
  return select_provider(task, *scope, source.key, row, use, failed);
}

bool Walk::choose_provider_instance(TaskId id, bool& failed) {
  const Task task = tasks_[id];
  const ConfigIndex block = config_of(node(*task.module, task.item));
  ProviderUse use{block, task.recorded};
  if (!select_provider_of(id, *task.module, task.item, task.row, use, failed)) return false;
  if (use.config != block) provider_instances_[id] = use.config;
  return true;
}

bool Walk::find_provider_row(TaskId task, ProviderUse use, uint32_t& row, bool& failed) {
  failed = false;
  const ProviderConfig& config = configs_[use.config];
  // Every evaluation of a provider block starts here.
  if (!use.recorded && !await_node(task, graph_.prerequisite(config.module, config.inst), failed)) return false;
  row = !config.expand.valid() && config.key.is_none() ? 0 : kNoIndex;
  if (!config.expand.valid()) return true;
  if (const std::optional<bool> mocked = context_.doubles ? context_.doubles->has_instance(config) : std::nullopt) {
    row = *mocked ? 0 : kNoIndex;
    return true;
  }
  Interpreter& interpreter = use.recorded ? interpreter_of_state() : interpreter_;
  Evaluated result;
  ModuleInstance* module = only_instance(interpreter, config.module, result);
  const Domain* instances = module == nullptr ? nullptr : interpreter.expand(*module, config.expand, result);
  if (instances == nullptr) return settle(task, result, failed, interpreter);
  row = instances->find(config.key);
  return true;
}

}  // namespace pravo::runtime
