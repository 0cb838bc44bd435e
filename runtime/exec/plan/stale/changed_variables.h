// The secret variables that a plan gives to some objects. Their other recipients may keep an old value.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "runtime/exec/core/value_tracer.h"
#include "runtime/exec/plan/parts/plan_parts.h"

namespace pravo::runtime {

struct ChangedVariable {
  std::string message;     // "`var.password` is sent again to `db_user.app`"; empty if nothing suggests a new value
  bool is_proved = false;  // a stored argument changes to its value
};

// By the instruction of a root variable. The walk must still have its values.
std::map<InstId, ChangedVariable> find_changed_variables(const PlanParts& parts);

// The root variables behind an argument that are declared or guessed to be secret, with their values.
std::vector<std::pair<ValueRef, Value>> secret_variables_of(Interpreter& interpreter, ValueRef config,
                                                            const Path& argument);

}  // namespace pravo::runtime
