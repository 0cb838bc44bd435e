// The plan that a user asks for, and its translation into the options of the runtime.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "runtime/exec/core/run_context.h"
#include "runtime/plan/plan.h"

namespace pravo::driver {

// Addresses are text, because their syntax is known only once the configuration is loaded.
struct PlanRequest {
  bool destroy = false;
  bool refresh_only = false;
  bool refresh = true;
  bool minimal_refresh = false;
  bool allow_deferral = false;
  std::vector<std::string> replace;
  std::vector<std::string> targets;
  std::vector<std::string> target_files;  // their addresses are among `targets`
  std::vector<std::string> excludes;
  std::vector<std::string> allowed_destroys;
  std::vector<std::string> invoke;
  std::optional<std::string> why;  // the address to explain
};

// Each returns nothing after an error.
std::optional<runtime::PlanOptions> plan_options(const PlanRequest& request, const AddressSyntax& syntax,
                                                 Diagnostics& diags);
// For one of several roots. An address in `-allow-destroy` may be meant for a root in the other language.
std::optional<runtime::PlanOptions> options_among_roots(const PlanRequest& request, const AddressSyntax& syntax,
                                                        Diagnostics& diags);
// For the plan that generates the configuration of undeclared import targets.
std::optional<runtime::PlanOptions> generation_options(const PlanRequest& request, const AddressSyntax& syntax,
                                                       Diagnostics& diags);
std::optional<runtime::PlanOptions> import_options(const std::string& address, const std::string& id,
                                                   const AddressSyntax& syntax, Diagnostics& diags);

// Adds to `targets`. False after an error.
bool parse_selection(const std::vector<std::string>& texts, const AddressSyntax& syntax,
                     std::vector<TargetAddress>& targets, Diagnostics& diags);

}  // namespace pravo::driver
