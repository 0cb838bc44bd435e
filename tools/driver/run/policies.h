// Finds the policies of a run and judges its plan by them (docs/reference/policies.md).
#pragma once

#include <set>
#include <string>
#include <vector>

#include "frontend/cue/policy/policy.h"
#include "runtime/plan/plan.h"
#include "runtime/state/registry_schemas.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

class Policies {
 public:
  // Reads those in `policy` of the working directory and above it, and the files and directories of -policy. The files
  // become sources of the compilation, which gets the errors.
  void load(const std::vector<std::string>& named, Compilation& compilation);

  // False, after errors, if any policy refuses the plan.
  bool accept(const runtime::Plan& plan, const Environment& environment, runtime::RegistrySchemas& schemas,
              Diagnostics& diags);

  std::vector<std::string> names() const;
  // Of their files, and of those that they import.
  const std::set<std::string>& digests() const { return digests_; }

 private:
  bool judge(const Result<Value>& document, Diagnostics& diags);

  std::vector<cue::Policy> policies_;
  std::set<std::string> digests_;
};

}  // namespace pravo::driver
