#include "tools/driver/editor/analysis/root_analysis.h"

#include <utility>

#include <llvm/Support/BuryPointer.h>

#include "frontend/files/file_system.h"
#include "frontend/terraform/load/file_names.h"
#include "ir/base/isolation.h"
#include "ir/diagnostics/commands.h"
#include "ir/program/target.h"
#include "ir/schema/builtin_schemas.h"
#include "tools/driver/check/common_causes.h"
#include "tools/driver/check/exported_schemas.h"
#include "tools/driver/compile/installed_providers.h"
#include "tools/driver/editor/analysis/analysis_cache.h"
#include "tools/driver/editor/analysis/incremental_check.h"
#include "tools/driver/editor/analysis/syntax_check.h"

namespace pravo::driver {

namespace {

// Takes the installed providers out of `missing`, and returns the note about them.
std::optional<Finding> note_installed_providers(const std::string& root, std::vector<std::string>& missing) {
  if (missing.empty()) return std::nullopt;
  std::vector<std::string> names;
  for (const std::string& address : exportable_providers(root, Environment()))
    if (std::erase(missing, address) + std::erase(missing, in_other_registry(address)) > 0)
      names.emplace_back(provider_shorthand(address));
  if (names.empty()) return std::nullopt;
  Finding note(diag::SchemasNotLoaded.kind);
  note.severity = Severity::Note;
  note.category = FindingClass::Unchecked;
  note.message = fmt::format("arguments are not fully checked for {}: no schema is loaded", choices({}, names));
  note.help =
      fmt::format("run {}`pravoc check -load-schemas` in `{}`", has_own_init() ? "`pravoc init` or " : "", root);
  return note;
}

}  // namespace

RootAnalysis::RootAnalysis(AnalysisTarget target) : target_(std::move(target)) {}
RootAnalysis::~RootAnalysis() = default;

void RootAnalysis::edited(const std::string& path) {
  if (failed_) invalidate();
  if (!inputs_.files.contains(path)) return;
  edited_.insert(path);
  due_ = Due::Now;
}

void RootAnalysis::replaced(const std::string& path, bool same_text) {
  if (!failed_ && !inputs_.may_depend_on(path)) return;
  // The disk may have changed without a notification, so even the same text is checked again.
  if (same_text && !failed_ && bytes_ > kKeystrokeBytes && inputs_.files.contains(path) && !edited_.contains(path))
    check_in_pause();
  else
    invalidate();
}

void RootAnalysis::invalidate() {
  stale_ = true;
  due_ = Due::Now;
}

CheckEffort RootAnalysis::update(Pace pace, const DocumentTexts& documents, std::set<std::string>& touched) {
  const std::optional<CheckEffort> partial =
      pace == Pace::Keystroke ? check_incrementally(documents, touched) : std::nullopt;
  const CheckEffort effort = partial ? *partial : check_in_full(documents, touched);
  due_ = partial ? Due::InPause : Due::No;
  texts_ = documents;
  edited_.clear();
  stale_ = failed_ = false;
  return effort;
}

void RootAnalysis::give_up(std::set<std::string>& touched) {
  // The error may have left them half updated, so even their destructors must not run.
  llvm::BuryPointer(std::move(incremental_));
  llvm::BuryPointer(std::make_unique<FindingsByFile>(std::exchange(findings_, {})));
  touched.insert(inputs_.files.begin(), inputs_.files.end());
  edited_.clear();
  due_ = Due::No;
  stale_ = false;
  failed_ = true;
}

std::optional<CheckEffort> RootAnalysis::check_incrementally(const DocumentTexts& documents,
                                                             std::set<std::string>& touched) {
  if (stale_) return std::nullopt;
  if (incremental_ == nullptr) return check_syntax(documents, touched);
  for (const std::string& path : edited_)
    if (!incremental_->edit(path, *documents.at(path), findings_, touched)) return std::nullopt;
  if (const std::optional<size_t> bytes = incremental_->update(documents, findings_, touched))
    return CheckEffort{CheckEffort::Kind::Slice, *bytes};
  if (bytes_ <= kKeystrokeBytes) return std::nullopt;
  incremental_->preview(documents, findings_, touched);
  // The preview of another root would find the same.
  return CheckEffort{CheckEffort::Kind::Preview, kKeystrokeBytes};
}

std::optional<CheckEffort> RootAnalysis::check_syntax(const DocumentTexts& documents, std::set<std::string>& touched) {
  const auto is_followed = [&](const std::string& path) {
    return texts_.contains(path) && load::is_plain_configuration_name(path);
  };
  if (bytes_ <= kKeystrokeBytes || !std::ranges::all_of(edited_, is_followed)) return std::nullopt;
  for (const std::string& path : edited_)
    renew_syntax_errors(path, *texts_.at(path), *documents.at(path), findings_, touched);
  return CheckEffort{CheckEffort::Kind::Preview, kKeystrokeBytes};
}

// A cancellation leaves `incremental_` usable for the keystroke that caused it.
CheckEffort RootAnalysis::check_in_full(const DocumentTexts& documents, std::set<std::string>& touched) {
  CachingFileSystem files(documents);
  const load::ScopedFileSystem scope(&files);
  RootOptions options;
  options.directory = target_.root;
  // Isolated work has one thread anyway, and counting the processors reads a file for each module.
  options.threads = 1;
  if (!target_.var_file.empty()) options.variables.push_back({true, target_.var_file});
  incremental::ObservedCheck check = incremental::observe_check(options);

  std::vector<Finding> all;
  RootFindings builder(*check.root->compilation, target_.root, files);
  for (const Diagnostic& diagnostic : check.root->compilation->diags.all()) {
    cancellation_point();
    all.push_back(builder.make(diagnostic));
  }
  merge_common_causes(all, false);
  uninstalled_.clear();
  for (const auto& provider : providers_without_schema(*check.root)) uninstalled_.push_back(provider.first);
  if (std::optional<Finding> note = note_installed_providers(target_.root, uninstalled_))
    all.push_back(*std::move(note));
  FindingsByFile found;
  for (Finding& finding : all) found[finding.location.path].push_back(std::move(finding));
  add_files_with_findings(touched);
  findings_ = std::move(found);
  add_files_with_findings(touched);
  inputs_ = files.accesses();
  bytes_ = incremental::source_bytes(*check.root->compilation);
  incremental_ = incremental::IncrementalCheck::start(options, std::move(check), files, std::move(incremental_));
  return {CheckEffort::Kind::Full, bytes_};
}

std::vector<Finding> RootAnalysis::findings(const std::string& path) const {
  const auto found = findings_.find(path);
  if (found == findings_.end() || edited_.contains(path) || (!target_.var_file.empty() && path != target_.var_file))
    return {};
  std::vector<Finding> out = found->second;
  if (incremental_ != nullptr && incremental_->hides_advice())
    std::erase_if(out, [](const Finding& finding) { return incremental::is_advice(finding.kind); });
  return out;
}

bool RootAnalysis::has_own_file(const std::string& path) const {
  if (!target_.var_file.empty() || !inputs_.files.contains(path) || edited_.contains(path)) return false;
  if (incremental_ != nullptr && incremental_->hides_advice()) return false;
  return resolved_path(target_.root + path.substr(path.rfind('/'))) == path;
}

void RootAnalysis::add_files_with_findings(std::set<std::string>& out) const {
  for (const auto& [path, list] : findings_) out.insert(path);
}

}  // namespace pravo::driver
