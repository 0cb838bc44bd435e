#include "tools/driver/check/check_run.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <unordered_set>
#include <utility>

#include "frontend/terraform/load/files.h"
#include "tools/driver/check/finding_builder.h"
#include "tools/driver/check/real_paths.h"
#include "tools/driver/check/used_directories.h"

namespace pravo::driver {

namespace {

// What remains of a root once its compilation is released.
struct RootOutcome {
  RootSummary summary;
  std::string real;
  std::vector<Finding> findings;
  std::set<std::string> unknown_providers;
  std::vector<std::string> used;
};

std::vector<Finding> root_findings(const Compilation& compilation, const ReportedPaths& paths, Excerpts excerpts) {
  FindingBuilder builder(compilation, [&](std::string_view name) {
    const std::string lexical = load::join_path(compilation.prefix.empty() ? "." : compilation.prefix, name);
    const std::string real = resolve_links(lexical);
    return real.empty() ? lexical : paths.of(real);
  });
  std::vector<Finding> out;
  out.reserve(compilation.diags.all().size());
  for (const Diagnostic& diagnostic : compilation.diags.all()) out.push_back(builder.make(diagnostic, excerpts));
  return out;
}

void check_candidate(const CheckRequest& request, const ReportedPaths& paths, bool alone, RootOutcome& out) {
  RootOptions options = request.root;
  options.directory = out.summary.directory;
  // With several roots, they are the parallelism.
  if (!alone) options.threads = 1;
  const std::unique_ptr<CheckedRoot> root = check_root(options);
  const Compilation& compilation = *root->compilation;
  const frontend::Configuration& configuration = *compilation.configuration;
  out.used = used_directories(compilation);
  out.unknown_providers = providers_without_schema(*root);
  out.summary.library = root->library;
  out.summary.read = configuration.readable() && (!compilation.diags.has_errors() || configuration.has_files());
  if (out.summary.read) {
    out.summary.modules = configuration.module_count();
    out.summary.resources = configuration.resource_count();
  }
  out.findings = root_findings(compilation, paths, request.excerpts);
  if (request.filter) request.filter(*root, out.findings);
  if (request.visit) request.visit(*root);
}

}  // namespace

size_t CheckResult::count(Severity severity) const {
  return static_cast<size_t>(std::ranges::count(findings, severity, &Finding::severity));
}

CheckResult check_roots(const CheckRequest& request) {
  std::vector<RootOutcome> outcomes;
  for (const std::string& directory : request.roots.directories) {
    RootOutcome& outcome = outcomes.emplace_back();
    outcome.summary.directory = directory;
    outcome.real = resolve_links(directory);
  }
  const ReportedPaths paths(request.roots.arguments);
  load::parallel_for(outcomes.size(), 0,
                     [&](size_t i) { check_candidate(request, paths, outcomes.size() == 1, outcomes[i]); });

  std::unordered_set<std::string> used;
  if (request.roots.from_pattern)
    for (const RootOutcome& outcome : outcomes) used.insert(outcome.used.begin(), outcome.used.end());
  CheckResult result;
  for (RootOutcome& outcome : outcomes) {
    if (used.contains(outcome.real)) continue;
    result.roots.push_back(std::move(outcome.summary));
    result.unknown_providers.merge(outcome.unknown_providers);
    for (Finding& finding : outcome.findings) result.findings.push_back(std::move(finding));
  }
  return result;
}

}  // namespace pravo::driver
