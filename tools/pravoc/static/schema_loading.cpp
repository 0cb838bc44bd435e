#include "tools/pravoc/static/schema_loading.h"

#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "ir/diagnostics/commands.h"
#include "ir/program/target.h"
#include "runtime/support/visible.h"
#include "tools/driver/check/exported_schemas.h"
#include "tools/driver/compile/language.h"
#include "tools/driver/repository/real_paths.h"

namespace pravo::cli {

namespace {

using Cause = std::pair<std::string, std::string_view>;  // and the help

Cause cause_of_missing_schemas(const driver::RootSummary& root) {
  if (driver::is_specification_directory(root.directory))
    return {"Terraform does not install the providers of a specification",
            "run `pravoc init` there with pravoc for Linux, or check it without `-load-schemas`"};
  return {driver::why_not_exportable(root.directory, Environment(), root.unknown_providers.begin()->first),
          "run `terraform init` or `tofu init` there, or check it without `-load-schemas`"};
}

}  // namespace

SchemaLoading::SchemaLoading(const std::vector<std::string>& directories) {
  for (const std::string& directory : directories)
    if (std::string fault = driver::export_schemas(directory, Environment()).fault; !fault.empty())
      faults_.emplace(directory, std::move(fault));
}

void SchemaLoading::add_findings(driver::CheckResult& result) const {
  // These were also checked with the schemas of the root whose tests use them.
  std::set<std::string> test_helpers;
  for (const driver::RootSummary& root : result.roots)
    test_helpers.insert(root.test_helpers.begin(), root.test_helpers.end());

  std::map<Cause, std::vector<std::string>> by_cause;
  for (const auto& [directory, fault] : faults_) by_cause[{fault, ""}].push_back(directory);
  for (const driver::RootSummary& root : result.roots)
    if (!root.unknown_providers.empty() && !faults_.contains(root.directory) &&
        !test_helpers.contains(driver::resolve_links(root.directory)))
      by_cause[cause_of_missing_schemas(root)].push_back(root.directory);
  for (const auto& [cause, directories] : by_cause) {
    driver::Finding finding(diag::SchemasNotLoaded.kind);
    finding.message =
        runtime::visible_line(fmt::format("cannot load the schemas of {}: {}", choices({}, directories), cause.first));
    finding.help = cause.second;
    for (const std::string& directory : directories) finding.roots.push_back({directory, {}});
    result.findings.insert(result.findings.begin(), std::move(finding));
  }
}

}  // namespace pravo::cli
