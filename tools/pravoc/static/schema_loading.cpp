#include "tools/pravoc/static/schema_loading.h"

#include <algorithm>
#include <memory>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "ir/base/dialect.h"
#include "ir/diagnostics/commands.h"
#include "ir/program/target.h"
#include "runtime/support/visible.h"
#include "tools/driver/check/exported_schemas.h"
#include "tools/driver/check/schemas.h"
#include "tools/driver/compile/language.h"
#include "tools/driver/repository/real_paths.h"

namespace pravo::cli {

namespace {

using Cause = std::pair<std::string, std::string_view>;  // and the help

Cause cause_of_missing_schemas(const driver::RootSummary& root) {
  if (driver::is_specification_directory(root.directory))
    return {"Terraform does not install the providers of a specification",
            "run `pravoc init` there with pravoc for Linux, or check it without `-load-schemas`"};
  return {root.unknown_providers.empty()
              ? "a remote module is not installed"
              : driver::why_not_exportable(root.directory, Environment(), root.unknown_providers.begin()->first),
          "run `terraform init` or `tofu init` there, or add the directory to `exclude` in `pravoc.hcl`"};
}

// A helper module of tests was also checked with the schemas of the root whose tests use it.
void count_schemas_of_tested_roots(driver::CheckResult& result) {
  std::map<std::string, std::string> tested_roots;  // by helper
  for (const driver::RootSummary& root : result.roots)
    for (const std::string& helper : root.test_helpers) tested_roots.emplace(helper, root.directory);
  for (driver::RootSummary& root : result.roots) {
    const auto tested = tested_roots.find(driver::resolve_links(root.directory));
    if (tested == tested_roots.end()) continue;
    const std::unique_ptr<SchemaSource> schemas = driver::root_schemas(tested->second, Environment());
    std::erase_if(root.unknown_providers, [&](const auto& one) {
      return schemas->find(one.first) != nullptr || schemas->find(in_other_registry(one.first)) != nullptr;
    });
    root.lacks_modules = false;  // those of tests are installed in that root
  }
  std::erase_if(result.unknown_providers, [&](const auto& one) {
    return std::ranges::none_of(result.roots,
                                [&](const auto& root) { return root.unknown_providers.contains(one.first); });
  });
}

}  // namespace

SchemaLoading::SchemaLoading(const std::vector<std::string>& directories) {
  for (const std::string& directory : directories)
    if (std::string fault = driver::export_schemas(directory, Environment()).fault; !fault.empty())
      faults_.emplace(directory, std::move(fault));
}

void SchemaLoading::add_findings(driver::CheckResult& result) const {
  count_schemas_of_tested_roots(result);
  std::map<Cause, std::vector<std::string>> by_cause;
  for (const auto& [directory, fault] : faults_) by_cause[{fault, ""}].push_back(directory);
  for (const driver::RootSummary& root : result.roots)
    if ((root.lacks_modules || !root.unknown_providers.empty()) && !faults_.contains(root.directory))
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
