#include "tools/pravoc/report/check_limits.h"

#include <algorithm>
#include <set>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "ir/base/path.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/mistakes.h"
#include "ir/diagnostics/passes.h"
#include "ir/program/target.h"
#include "ir/schema/builtin_schemas.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/installed_providers.h"
#include "tools/driver/compile/language.h"
#include "tools/pravoc/report/check_listing.h"

namespace pravo::cli {

namespace {

std::string some_of(std::vector<std::string> names) { return runtime::visible_line(choices({}, std::move(names))); }

std::string unchecked_providers_text(const driver::CheckResult& result) {
  std::set<std::string> indexed;
  std::set<std::string> unknown;
  for (const auto& [address, releases] : result.unknown_providers) {
    const std::string name = printable(provider_shorthand(address));
    std::vector<std::string> known(releases.begin(), releases.end());
    if (std::erase(known, "") > 0) unknown.insert(name);
    if (!known.empty()) indexed.insert(fmt::format("{} ({})", name, fmt::join(known, ", ")));
  }
  const auto is_specification = [](const driver::RootSummary& root) {
    return driver::is_specification_directory(root.directory);
  };
  const std::string advice = !driver::has_own_init() && std::ranges::all_of(result.roots, is_specification)
                                 ? " Only pravoc for Linux installs the providers of a specification."
                                 : fmt::format(" Run {}.", commands_for_schemas());
  std::string out;
  if (!indexed.empty())
    out += fmt::format("Resource arguments were not fully checked for {}: only the built-in index is available.{}\n",
                       fmt::join(indexed, ", "), unknown.empty() ? advice : "");
  if (unknown.empty()) return out;
  out += fmt::format("Resource arguments were not checked for {}: no schema is available.{}\n",
                     fmt::join(unknown, ", "), advice);
  if (std::ranges::count(result.findings, diag::SecretStaysInState.kind, &driver::Finding::kind) > 0)
    out += "With the schemas, `check` may also find write-only arguments for the stored secrets.\n";
  return out;
}

std::string unchecked_modules_text(const driver::CheckResult& result) {
  std::set<std::string> roots;
  for (const driver::Finding& finding : result.findings)
    if (finding.kind == diag::ModuleNotInstalled.kind)
      for (const driver::FindingRoot& root : finding.roots) roots.insert(root.directory);
  if (roots.empty()) return {};
  return fmt::format("Remote modules were not checked{}: they are not installed. Run {}.\n",
                     result.roots.size() > 1 ? " in " + counted_noun(roots.size(), "configuration") : "",
                     driver::has_own_init() ? "`pravoc get`" : "`terraform get` or `tofu get`");
}

std::string unbuilt_text(const driver::CheckResult& result) {
  if (std::ranges::count(result.findings, diag::BuildOutputMissing.kind, &driver::Finding::kind) == 0) return {};
  return "What a build step supplies in paths that Git ignores was not checked. Run that step first.\n";
}

std::string unchecked_units_text(const driver::CheckResult& result) {
  if (result.unchecked_units.empty()) return {};
  const bool are_all_remote = result.unfetched_units == result.unchecked_units.size();
  return fmt::format(
      "Terragrunt units that were not checked: {} of {}. {}\n", result.unchecked_units.size(), result.units,
      result.unfetched_units > 0 && !driver::has_own_init() ? "Only pravoc for Linux fetches remote sources."
      : are_all_remote                                      ? "Run `pravoc init DIR/...` to fetch their sources."
      : result.unfetched_units > 0
          ? fmt::format("`pravoc init DIR/...` fetches the sources of {}.", result.unfetched_units)
          : fmt::format("The source is computed, missing or has errors in {}.", some_of(result.unchecked_units)));
}

// The errors of a repository are often in examples and retired code.
std::string stopped_roots_text(const driver::CheckResult& result) {
  std::vector<std::string> stopped;
  std::vector<std::string> without_state;
  for (const driver::RootSummary& root : result.roots) {
    if (root.is_evaluated) continue;
    stopped.push_back(clean_path(root.directory));
    if (!root.has_own_state && stopped.back() != ".") without_state.push_back(stopped.back());
  }
  if (stopped.empty() || result.roots.size() == 1) return {};
  std::string out = fmt::format("Not evaluated because of errors: {}.\n", some_of(stopped));
  if (without_state.empty()) return out;
  return out + fmt::format("If nobody runs {}, add {} to `check {{ exclude = [...] }}` in `pravoc.hcl`.\n",
                           some_of(without_state), without_state.size() == 1 ? "it" : "them");
}

}  // namespace

std::string_view commands_for_schemas() {
  return driver::has_own_init()
             ? "`pravoc init`"
             : "`terraform init` or `tofu init` beside the .tf files, and then this check with `-load-schemas`";
}

std::string check_limits_text(const driver::CheckResult& result) {
  std::string out = stopped_roots_text(result);
  if (!result.unused_variable_files.empty())
    out += fmt::format("No root was evaluated with {}.\n", some_of(result.unused_variable_files));
  if (!result.hidden_units.empty())
    out += fmt::format("Terragrunt units in hidden directories were not checked: {}. Name them as arguments.\n",
                       some_of(result.hidden_units));
  if (!result.unchecked_stacks.empty())
    out += fmt::format("Stacks are not checked: {}.\n", some_of(result.unchecked_stacks));
  return out + unchecked_units_text(result) + unchecked_modules_text(result) + unbuilt_text(result) +
         unchecked_providers_text(result);
}

}  // namespace pravo::cli
