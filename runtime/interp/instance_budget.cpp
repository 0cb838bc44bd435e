#include "runtime/interp/instance_budget.h"

#include <vector>

namespace pravo::runtime {

bool InstanceBudget::take(const Program& program, uint32_t rows, ModuleId target) {
  if (rows == 0) return true;
  const uint64_t wanted = rows * (target.valid() ? instances_of(program, target) : 1);
  if (wanted > kMaxInstances - used_) {
    exceeded_ = true;
    return false;
  }
  used_ += wanted;
  return true;
}

uint64_t InstanceBudget::instances_of(const Program& program, ModuleId module) {
  const auto [known, fresh] = instances_.try_emplace(module, 0);
  uint64_t& count = known->second;
  if (!fresh) return count;
  std::vector<ModuleId> todo{module};
  while (!todo.empty() && count <= kMaxInstances) {
    const ModuleBody& body = program.body(todo.back());
    todo.pop_back();
    ++count;
    for (const ResourceInfo& resource : body.resources)
      if (!resource.expand.valid()) ++count;
    for (const ModuleCallInfo& call : body.calls)
      if (!call.expand.valid() && call.target.valid()) todo.push_back(call.target);
  }
  return count;
}

}  // namespace pravo::runtime
