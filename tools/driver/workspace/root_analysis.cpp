#include "tools/driver/workspace/root_analysis.h"

#include <utility>

#include "frontend/terraform/load/file_system.h"
#include "frontend/terraform/load/files.h"
#include "tools/driver/check/check_root.h"
#include "tools/driver/check/finding_builder.h"

namespace pravo::driver {

RootAnalysis::RootAnalysis(AnalysisTarget target) : target_(std::move(target)) {}
RootAnalysis::~RootAnalysis() = default;

void RootAnalysis::edited(const std::string& path) {
  if (failed_) stale_ = true;
  if (inputs_.files.contains(path)) edited_.insert(path);
}

void RootAnalysis::replaced(const std::string& path) {
  if (failed_ || inputs_.may_depend_on(path)) stale_ = true;
}

void RootAnalysis::update(const DocumentTexts& documents, std::set<std::string>& touched) {
  check_in_full(documents, touched);
  edited_.clear();
  stale_ = failed_ = false;
}

void RootAnalysis::give_up(std::set<std::string>& touched) {
  replace_findings({}, touched);
  edited_.clear();
  stale_ = false;
  failed_ = true;
}

void RootAnalysis::check_in_full(const DocumentTexts& documents, std::set<std::string>& touched) {
  DocumentFileSystem files(documents);
  const load::ScopedFileSystem scope(&files);
  RootOptions options;
  options.directory = target_.root;
  if (!target_.var_file.empty()) options.variables.push_back({true, target_.var_file});
  const std::unique_ptr<CheckedRoot> root = check_root(options);
  FindingBuilder builder(*root->compilation,
                         [&](std::string_view name) { return files.resolve(load::join_path(target_.root, name)); });
  FindingsByFile found;
  for (const Diagnostic& diagnostic : root->compilation->diags.all()) {
    Finding finding = builder.make(diagnostic);
    if (target_.var_file.empty() || finding.location.path == target_.var_file)
      found[finding.location.path].push_back(std::move(finding));
  }
  inputs_ = files.accesses();
  replace_findings(std::move(found), touched);
}

void RootAnalysis::replace_findings(FindingsByFile findings, std::set<std::string>& touched) {
  for (const auto& [path, list] : findings_) touched.insert(path);
  findings_ = std::move(findings);
  for (const auto& [path, list] : findings_) touched.insert(path);
}

}  // namespace pravo::driver
