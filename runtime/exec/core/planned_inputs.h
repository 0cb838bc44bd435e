// The inputs that an apply takes from its plan: instance keys, and the calls that its changes are computed from.
#pragma once

#include <set>
#include <utility>

#include "runtime/exec/core/order.h"
#include "runtime/interp/instance.h"
#include "runtime/plan/plan.h"

namespace pravo::runtime {

using CallSite = std::pair<uint32_t, uint32_t>;  // static module and instruction

// The calls behind what an apply evaluates again and stores: the arguments of objects that it creates, updates or
// reads, and outputs that the plan could not compute. Write-only arguments are no part of a plan and do not count, nor
// do instance keys, which the plan records.
std::set<CallSite> calls_behind_changes(const Plan& plan, const StaticModules& modules, const DependencyGraph& graph,
                                        provider::Registry& providers);

// The calls behind the arguments that a plan has compared with the objects that it keeps.
std::set<CallSite> calls_behind_kept_objects(const Plan& plan, const StaticModules& modules,
                                             const DependencyGraph& graph, provider::Registry& providers);

// The calls behind one value.
std::set<CallSite> calls_behind(const StaticModules& modules, uint32_t module, InstId value);

// The instances are those that were approved, whatever files say by now: the apply itself may have written them, and
// objects may be gone already to make room for their successors.
void use_planned_expansion(const Plan& plan, const std::string& address, Domain& domain);

}  // namespace pravo::runtime
