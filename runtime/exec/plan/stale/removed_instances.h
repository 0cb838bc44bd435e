// The instances that a plan destroys because `count` or `for_each` no longer has them. A trace cannot visit those.
#pragma once

#include <map>
#include <string>

#include "runtime/exec/core/value_tracer.h"
#include "runtime/exec/plan/parts/plan_parts.h"

namespace pravo::runtime {

class RemovedInstances {
 public:
  explicit RemovedInstances(const PlanParts& parts);
  bool empty() const { return removed_.empty(); }
  // One that a step of the last trace would have read; null if there is none.
  const InstanceAddress* read_by(ValueTracer& tracer, const ValueTracer::Step& step) const;

 private:
  using Expansion = std::pair<std::string, uint32_t>;                    // the module instance and the instruction
  std::map<Expansion, std::map<std::string, InstanceAddress>> removed_;  // by key
};

}  // namespace pravo::runtime
