// Keeps a run from destroying what only `.tofu` files declare (docs/diagnostics/tofu-file-differs.md).
#pragma once

#include <vector>

#include "frontend/terraform/load/tofu_files.h"
#include "runtime/plan/plan.h"

namespace pravo::driver {

class TofuGuard {
 public:
  // Reports an error for each module whose `.tofu` files declare other objects, and a warning for other differences.
  void check_configuration(const load::Configuration& configuration, const Environment& environment,
                           Diagnostics& diags);
  // Those other differences are errors for a plan that destroys an object, since they may be the reason.
  void check_plan(const runtime::Plan& plan, Diagnostics& diags) const;

 private:
  std::vector<load::TofuDifference> tolerated_;
  DialectChoice choice_;
  std::vector<SourceRange> undecided_removals_;  // `removed` blocks without `destroy`
};

}  // namespace pravo::driver
