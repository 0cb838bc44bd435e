// Keeps a run whose dialect is in doubt from destroying what the other dialect would keep (docs/reference/opentofu.md).
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "frontend/terraform/load/tofu_files.h"
#include "runtime/run.h"
#include "tools/driver/compile/compile.h"

namespace pravo::driver {

class TofuGuard {
 public:
  // In Terraform's dialect, reports an error for each module whose `.tofu` files declare other objects, and a warning
  // for other differences.
  void check_configuration(Compilation& compilation);
  // Takes the state's evidence into account; see reconcile_state().
  void check_state(runtime::State& state);
  // Refuses a plan that destroys an object if `.tofu` files may be the reason, or a `removed` block is. Also one
  // that would take the state away from OpenTofu's registry, which is only a warning unless this run applies it.
  void check_plan(const runtime::Plan& plan, bool is_applied, Diagnostics& diags) const;

  // The dialect and its reason, if anything depends on it.
  std::optional<std::string> notice() const;

 private:
  void add_removals(const Compilation& compilation, uint32_t module, const std::string& prefix);

  DialectChoice choice_;
  std::string displaced_provider_;
  runtime::ProviderAddresses providers_;
  std::vector<load::TofuDifference> tolerated_;
  // The `removed` blocks without `destroy`, by the address that they have from the root.
  std::vector<std::pair<std::string, SourceRange>> undecided_removals_;
};

// The same notice for `init`, which also shows any doubt. `state` may be null, and is passed to reconcile_state().
std::optional<std::string> dialect_notice_for_init(const Compilation& compilation, runtime::State* state);

}  // namespace pravo::driver
