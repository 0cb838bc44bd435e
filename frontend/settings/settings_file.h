// Decodes one file in the format of `pravoc.hcl`, which is also that of the built-in catalogue.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "frontend/terraform/load/schema.h"
#include "ir/base/names.h"
#include "ir/diagnostics/diagnostics.h"
#include "ir/program/preflight_rules.h"

namespace pravo::settings {

struct SettingsFile {
  std::optional<PreflightMode> mode;
  std::optional<std::chrono::milliseconds> timeout;
  std::optional<std::chrono::milliseconds> request_timeout;
  std::vector<std::pair<std::string, SourceRange>> skip;
  std::vector<std::string> excluded_drift;
  std::vector<PreflightRule> rules;
  std::vector<std::string> rule_names;  // also of the rules that were left out
  std::map<std::string, LocationRule, std::less<>> locations;
  std::map<std::string, std::string, std::less<>> late_errors;
  std::map<std::string, RequestBudget> budgets;
};

// Rules without a target whose type is `wanted` are left out, which saves compiling them. The rules refer to `names`.
SettingsFile read_settings_file(const SourceManager& sources, FileId file, Names& names, Diagnostics& diags,
                                llvm::function_ref<bool(std::string_view)> wanted);

}  // namespace pravo::settings
