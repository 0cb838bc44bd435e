#include "tools/pravoc/static/schema_loading.h"

#include <utility>

#include <fmt/format.h>

#include "ir/diagnostics/commands.h"
#include "ir/program/target.h"
#include "runtime/support/visible.h"
#include "tools/driver/check/exported_schemas.h"

namespace pravo::cli {

SchemaLoading::SchemaLoading(const std::vector<std::string>& directories) {
  for (const std::string& directory : directories)
    if (std::string fault = driver::export_schemas(directory, Environment()).fault; !fault.empty())
      faults_.emplace(directory, std::move(fault));
}

void SchemaLoading::add_findings(driver::CheckResult& result) const {
  std::map<std::string, std::vector<std::string>> by_fault;
  for (const auto& [directory, fault] : faults_) by_fault[fault].push_back(directory);
  for (const driver::RootSummary& root : result.roots)
    if (root.lacks_schemas && !faults_.contains(root.directory)) by_fault[""].push_back(root.directory);
  for (const auto& [fault, directories] : by_fault) {
    driver::Finding finding(diag::SchemasNotLoaded.kind);
    finding.severity = fault.empty() ? Severity::Warning : Severity::Error;
    finding.category = fault.empty() ? FindingClass::Unchecked : FindingClass::Error;
    finding.message = fmt::format("cannot load the schemas of {}: {}", runtime::visible_line(choices({}, directories)),
                                  fault.empty() ? "a provider is not installed as the lock file names it" : fault);
    finding.help = "`terraform init` or `tofu init` installs the providers of a root; use the one that is in your PATH";
    for (const std::string& directory : directories) finding.roots.push_back({directory, {}});
    result.findings.insert(result.findings.begin(), std::move(finding));
  }
}

}  // namespace pravo::cli
