// Objects that leave the state because no block has their address.
#pragma once

#include "runtime/exec/guards/verdicts.h"

namespace pravo::runtime {

// A step of an object's module path whose call is still declared.
struct CalledModule {
  ModulePath parent;
  ModulePath::Step step;
  const ModuleCallInfo* call;
  InstanceKey::Kind keys;  // of its present instances

  std::string text() const { return parent.child(step.name, step.key).text(); }
};

// From the root down, until a call is gone or not installed.
std::vector<CalledModule> modules_around(const FinishedPlan& with, const ResourceAddress& resource);

void report_forgotten(const FinishedPlan& with, Diagnostics& diags);
// A destroy only warns of a failed precondition, since the objects go anyway. Those of a `removed` block would stay.
void add_forgotten_in_destroy(const FinishedPlan& with, std::vector<Hazard>& out);
void object_for_module_keys(const FinishedPlan& with, std::span<Verdict> verdicts);

}  // namespace pravo::runtime
