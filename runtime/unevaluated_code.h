// Expressions that fail for all variable values, in code that a plan does not evaluate: provisioners, and whatever a
// targeted plan, a refresh or a destroy without a refresh leaves out. Terraform refuses them all. Any may be a guard,
// except a missing file that is only payload. That stops a run only if its apply would read it.
#pragma once

#include "runtime/run.h"

namespace pravo::runtime {

class UnevaluatedCode {
 public:
  UnevaluatedCode(const RunContext& context, provider::Registry& providers, EvalHost& files)
      : context_(context), providers_(providers), files_(files) {}

  // Before the plan. False if a failure may be a guard.
  bool passes_guards(const PlanOptions& options, Diagnostics& diags);
  // False if the plan runs a provisioner that fails, perhaps after its object was replaced. Else warns of the failures.
  bool accepts(const Plan& plan, Diagnostics& diags) const;

 private:
  const RunContext& context_;
  provider::Registry& providers_;
  EvalHost& files_;
  Diagnostics failures_;
};

}  // namespace pravo::runtime
