#include "runtime/exec/conditions/empty_expansions.h"

#include <algorithm>

namespace pravo::runtime {

namespace {

bool is_expanded_to_nothing(const ModuleInstance& module, InstId expand) {
  if (!expand.valid()) return false;
  const DomainState& state = module.domains[module.layout->domain_of_expand(expand)];
  return state.state == Slot::State::Ready && state.domain.rows == 0;
}

}  // namespace

EmptyExpansions::EmptyExpansions(const passes::StaticModules& modules, Interpreter& interpreter)
    : modules_(modules), instances_(modules.size()) {
  for (uint32_t i = 0; i < interpreter.module_count(); ++i)
    instances_[interpreter.module(i).static_module].push_back(&interpreter.module(i));
}

bool EmptyExpansions::has_no_instance(uint32_t module, InstId expand) const {
  return std::ranges::all_of(
             instances_[module],
             [&](const ModuleInstance* instance) { return is_expanded_to_nothing(*instance, expand); }) &&
         has_all_instances(module);
}

bool EmptyExpansions::has_all_instances(uint32_t module) const {
  for (; module != 0; module = modules_[module].parent) {
    const passes::StaticModule& called = modules_[module];
    const InstId expand = modules_.body(called.parent).calls[called.call].expand;
    for (const ModuleInstance* caller : instances_[called.parent])
      if (caller->children[called.call].empty() && !is_expanded_to_nothing(*caller, expand)) return false;
  }
  return true;
}

}  // namespace pravo::runtime
