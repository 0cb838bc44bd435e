#include "tools/driver/editor/analysis/workspace.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <tuple>
#include <utility>

#include <fmt/format.h>
#include <llvm/Support/BuryPointer.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "frontend/settings/preflight_settings.h"
#include "frontend/terraform/index/document.h"
#include "frontend/terraform/index/owner.h"
#include "ir/diagnostics/passes.h"
#include "tools/driver/check/fixes.h"
#include "tools/driver/check/unique_findings.h"
#include "tools/driver/compile/compile.h"
#include "tools/driver/compile/documents.h"
#include "tools/driver/editor/analysis/analysis_cache.h"
#include "tools/driver/editor/analysis/root_analysis.h"
#include "tools/driver/editor/analysis/root_index.h"
#include "tools/driver/editor/analysis/snapshots.h"

namespace pravo::driver {

namespace {

// A link to a file belongs to the directory that has the link.
std::vector<std::string> home_directories(const std::string& path) {
  return tfindex::owner_candidates(load::join_path(resolved_path(parent_directory(path)), tfindex::file_name(path)));
}

bool equals_disk(const std::string& path, const std::string& text) {
  if (load::file_kind(path) != load::FileKind::Regular) return false;
  const load::FileText file = load::read_file(path);
  return file.error.empty() && file.text == text;
}

}  // namespace

class Workspace::State {
 public:
  struct Document {
    std::string resolved;
    std::vector<std::string> homes;
    std::vector<AnalysisTarget> targets;
  };

  void folders_changed() {
    folder_paths.clear();
    std::set<std::string> resolved;
    for (const std::string& folder : folders)
      folder_paths.emplace(*resolved.insert(resolved_path(folder)).first, folder);
    index.set_folders(std::move(resolved));
    ++revision;
  }

  // The document was opened or closed, which also shows or hides the file on disk.
  void replaced(const std::string& resolved, bool same_text) {
    std::set<std::string> homes;
    for (const auto& [path, document] : documents) homes.insert(document.homes.begin(), document.homes.end());
    index.set_extra_directories(std::move(homes));
    cache->real_paths.clear();
    index.changed(resolved);
    if (same_text)
      snapshots.edited(resolved);
    else
      snapshots.replaced(resolved);
    for (auto& [target, analysis] : analyses) analysis.replaced(resolved, same_text);
    ++revision;
  }

  // The editor may know a file under a path with symbolic links.
  std::string editor_path(const std::string& resolved) const {
    if (documents.contains(resolved)) return resolved;
    if (texts.contains(resolved))
      for (const auto& [path, document] : documents)
        if (document.resolved == resolved) return path;
    for (const auto& [real, folder] : folder_paths)
      if (is_at_or_below(resolved, real)) return folder + resolved.substr(real.size());
    return resolved;
  }

  std::vector<std::string> editor_paths(std::vector<std::string> paths) const {
    for (std::string& path : paths) path = editor_path(path);
    std::sort(paths.begin(), paths.end());
    paths.erase(std::unique(paths.begin(), paths.end()), paths.end());
    return paths;
  }

  void use_editor_paths(Finding& finding) const {
    for_each_location(finding, [&](FindingLocation& location) {
      if (!location.path.empty()) location.path = editor_path(location.path);
    });
  }

  // False if it was cancelled.
  bool isolate(const std::string& subject, const CancelFlag* cancel, llvm::function_ref<void()> work,
               llvm::function_ref<void()> after_failure) {
    const auto with_cache = [&] {
      const ScopedAnalysisCache scope(*cache);
      work();
    };
    const IsolatedResult result = run_isolated(with_cache, cancel);
    if (result.kind == IsolatedResult::Kind::Failed) {
      // It may be half updated, or locked.
      llvm::BuryPointer(std::exchange(cache, std::make_unique<AnalysisCache>()));
      failures.push_back(fmt::format("internal error in the analysis of {}: {}", subject, result.failure));
      after_failure();
    }
    return result.kind != IsolatedResult::Kind::Cancelled;
  }

  bool update_index(const CancelFlag* cancel) {
    // Each failure leaves out one directory.
    constexpr int kMaxFailures = 16;
    const auto update = [&] {
      DocumentFileSystem files(texts);
      const load::ScopedFileSystem scope(&files);
      index.update();
    };
    for (int i = 0; i < kMaxFailures && !index.is_current(); ++i)
      if (!isolate("the workspace", cancel, update, [&] { index.skip_failed(); })) return false;
    return true;
  }

  std::vector<AnalysisTarget> targets_of(const std::string& resolved, const std::vector<std::string>& homes) const {
    // The candidates are nested, and the innermost is the directory of the document.
    const std::string& own = *std::ranges::max_element(homes);
    const auto home = std::ranges::find_if(homes, [&](const auto& path) { return index.has_configuration(path); });
    const bool below = home != homes.end() && *home != own;
    if (home != homes.end() && tfindex::file_kind(resolved) == tfindex::FileKind::Variables &&
        (below || !tfindex::is_automatic_variable_file(resolved)))
      return {{*home, resolved}};
    if (!is_source_file_name(resolved) && tfindex::file_name(resolved) != settings::kSettingsFileName) return {};
    std::set<std::string> roots;
    if (below)
      for (std::string& root : index.roots_of(*home + "/.")) roots.insert(std::move(root));
    // A test beside a configuration is also read with that one.
    if (!below || index.has_configuration(own))
      for (std::string& root : index.roots_of(resolved)) roots.insert(std::move(root));
    std::vector<AnalysisTarget> out;
    out.reserve(roots.size());
    for (const std::string& root : roots) out.push_back({root, {}});
    return out;
  }

  void choose_targets() {
    std::set<AnalysisTarget> wanted;
    for (auto& [path, document] : documents) {
      document.targets = targets_of(document.resolved, document.homes);
      wanted.insert(document.targets.begin(), document.targets.end());
    }
    for (auto at = analyses.begin(); at != analyses.end();) {
      if (wanted.contains(at->first)) {
        ++at;
        continue;
      }
      at->second.add_files_with_findings(touched);
      at = analyses.erase(at);
    }
    for (const AnalysisTarget& target : wanted) analyses.try_emplace(target, target);
  }

  bool is_first_target(const AnalysisTarget& target) const {
    return std::ranges::any_of(documents, [&](const auto& entry) {
      const std::vector<AnalysisTarget>& targets = entry.second.targets;
      return !targets.empty() && targets.front() == target;
    });
  }

  // False if it was cancelled. A module may have hundreds of roots, so a keystroke checks only the first few.
  bool check_roots(Pace pace, const CancelFlag* cancel) {
    constexpr size_t kRootsPerKeystroke = 4;
    size_t edited = 0;
    size_t bytes = 0;
    for (auto& entry : analyses) {
      RootAnalysis& analysis = entry.second;
      if (!analysis.is_due(pace)) continue;
      if (pace == Pace::Pause && bytes >= kKeystrokeBytes) break;
      touched.insert(analysis.edited_files().begin(), analysis.edited_files().end());
      if (!analysis.edited_files().empty()) ++edited;
      if (pace == Pace::Keystroke && (edited > kRootsPerKeystroke || bytes >= kKeystrokeBytes) &&
          !is_first_target(entry.first)) {
        analysis.postpone();
        continue;
      }
      const auto update = [&] {
        const CheckEffort effort = analysis.update(pace, texts, touched);
        bytes += effort.bytes;
        ++(effort.kind == CheckEffort::Kind::Full    ? counts.full
           : effort.kind == CheckEffort::Kind::Slice ? counts.sliced
                                                     : counts.previewed);
      };
      if (!isolate(editor_path(entry.first.root), cancel, update, [&] { analysis.give_up(touched); })) return false;
    }
    return true;
  }

  std::shared_ptr<const Snapshot> compile_snapshot(const std::string& root, const CancelFlag* cancel,
                                                   bool with_findings = false) {
    std::shared_ptr<const Snapshot> out;
    const auto to_editor = [&](const std::string& path) { return editor_path(path); };
    isolate(
        editor_path(root), cancel, [&] { out = snapshots.compile(root, texts, to_editor, with_findings); },
        [&] { snapshots.invalidate(); });
    return out;
  }

  // Findings without a location go to the first open document of their root.
  void place_unlocated() {
    for (const auto& [path, list] : unlocated) touched.insert(path);
    unlocated.clear();
    touched.erase("");
    for (const auto& [target, analysis] : analyses) {
      const std::vector<Finding> found = analysis.findings("");
      if (found.empty()) continue;
      for (const auto& [path, document] : documents) {
        if (!std::binary_search(document.targets.begin(), document.targets.end(), target)) continue;
        std::vector<Finding>& list = unlocated[document.resolved];
        list.insert(list.end(), found.begin(), found.end());
        touched.insert(document.resolved);
        break;
      }
    }
  }

  // Roots that share a module report most of its findings alike.
  std::vector<Finding> merged_findings(const std::string& resolved) const {
    UniqueFindings unique;
    if (const auto found = unlocated.find(resolved); found != unlocated.end())
      for (const Finding& finding : found->second) unique.add(finding, "");
    for (const auto& [target, analysis] : analyses) {
      for (Finding& finding : analysis.findings(resolved)) unique.add(std::move(finding), target.root);
      if (analyses.size() > 1 && analysis.has_own_file(resolved)) unique.add_reader(resolved, target.root);
    }
    std::vector<Finding> out = unique.take();
    for (Finding& finding : out) {
      use_editor_paths(finding);
      for (FindingRoot& root : finding.roots) root.directory = editor_path(root.directory);
    }
    return out;
  }

  void publish(WorkspaceAnalysis& out) {
    place_unlocated();
    for (const std::string& resolved : std::exchange(touched, {})) {
      std::vector<Finding> merged = merged_findings(resolved);
      const std::string path = editor_path(resolved);
      const auto before = published.find(path);
      if (before == published.end() ? merged.empty() : before->second == merged) continue;
      if (merged.empty())
        published.erase(before);
      else
        published[path] = merged;
      out.changed[path] = std::move(merged);
    }
    for (const std::string& path : std::exchange(renamed, {}))
      if (editor_path(resolved_path(path)) != path && published.erase(path) > 0) out.changed[path] = {};
  }

  // Opening or closing a link changes the path under which the findings of its target are listed.
  void may_rename(const std::string& resolved) {
    renamed.insert(editor_path(resolved));
    touched.insert(resolved);
  }

  std::vector<std::string> folders;
  std::map<std::string, std::string> folder_paths;  // the resolved path, the editor's
  std::map<std::string, Document> documents;        // by the editor's path
  DocumentTexts texts;
  uint64_t revision = 0;
  CheckCounts counts;

  std::unique_ptr<AnalysisCache> cache = std::make_unique<AnalysisCache>();
  RootIndex index;
  SnapshotCache snapshots;
  std::map<AnalysisTarget, RootAnalysis> analyses;
  FindingsByFile unlocated;

  // Since the last analyze().
  std::set<std::string> touched;
  std::set<std::string> renamed;
  std::vector<std::string> failures;

  FindingsByFile published;  // by the editor's path
};

Workspace::Workspace() : state_(std::make_unique<State>()) {}
Workspace::~Workspace() = default;

void Workspace::add_folder(const std::string& directory) {
  if (std::ranges::count(state_->folders, directory) == 0) state_->folders.push_back(directory);
  state_->folders_changed();
}

void Workspace::remove_folder(const std::string& directory) {
  std::erase(state_->folders, directory);
  state_->folders_changed();
}

const std::vector<std::string>& Workspace::folders() const { return state_->folders; }

void Workspace::open(const std::string& path, std::string text) {
  close(path);
  const std::string resolved = resolved_path(path);
  state_->may_rename(resolved);
  state_->documents[path] = {resolved, home_directories(path), {}};
  const bool same_text = !state_->texts.contains(resolved) && equals_disk(resolved, text);
  state_->texts[resolved] = std::make_shared<const std::string>(std::move(text));
  state_->replaced(resolved, same_text);
  state_->index.edited(resolved, state_->texts[resolved]);
}

void Workspace::change(const std::string& path, std::string text) {
  const auto document = state_->documents.find(path);
  if (document == state_->documents.end()) return open(path, std::move(text));
  const std::string& resolved = document->second.resolved;
  const SharedText& shared = state_->texts[resolved] = std::make_shared<const std::string>(std::move(text));
  state_->index.edited(resolved, shared);
  state_->snapshots.edited(resolved);
  for (auto& [target, analysis] : state_->analyses) analysis.edited(resolved);
  ++state_->revision;
}

void Workspace::close(const std::string& path) {
  const auto document = state_->documents.find(path);
  if (document == state_->documents.end()) return;
  const std::string resolved = document->second.resolved;
  state_->may_rename(resolved);
  state_->documents.erase(document);
  const bool same_text = equals_disk(resolved, *state_->texts.at(resolved));
  if (std::ranges::none_of(state_->documents, [&](const auto& other) { return other.second.resolved == resolved; }))
    state_->texts.erase(resolved);
  state_->replaced(resolved, same_text);
}

// Functions such as file() and the schema cache read past the overlay, so no root can be ruled out.
void Workspace::changed_on_disk(const std::string& path) {
  const std::string resolved = load::join_path(resolved_path(parent_directory(path)), path.substr(path.rfind('/') + 1));
  state_->index.changed(resolved);
  state_->cache->real_paths.clear();
  ++state_->revision;
  // The loader has seen the text of a saved document already, so the next keystroke need not wait for full checks.
  if (const auto open = state_->texts.find(resolved); open != state_->texts.end()) {
    state_->index.edited(resolved, open->second);
    state_->snapshots.outdate();
    for (auto& [target, analysis] : state_->analyses) analysis.check_in_pause();
    return;
  }
  state_->snapshots.invalidate();
  for (auto& [target, analysis] : state_->analyses) analysis.invalidate();
}

bool Workspace::is_open(const std::string& path) const { return state_->documents.contains(path); }

std::vector<std::string> Workspace::open_documents() const {
  std::vector<std::string> paths;
  paths.reserve(state_->documents.size());
  for (const auto& [path, document] : state_->documents) paths.push_back(path);
  return paths;
}

std::shared_ptr<const std::string> Workspace::text(const std::string& path) const {
  const auto document = state_->documents.find(path);
  if (document != state_->documents.end()) return state_->texts.at(document->second.resolved);
  // Each query asks for all files of a module, and resolving a path takes a system call for each of its directories.
  const auto is_namesake = [&](const auto& open) { return tfindex::file_name(open.first) == tfindex::file_name(path); };
  if (std::error_code ignored;
      std::ranges::any_of(state_->texts, is_namesake) || std::filesystem::is_symlink(path, ignored))
    if (const auto open = state_->texts.find(resolved_path(path)); open != state_->texts.end()) return open->second;
  if (load::file_kind(path) != load::FileKind::Regular) return nullptr;
  load::FileText file = load::read_file(path);
  return file.error.empty() ? std::make_shared<const std::string>(std::move(file.text)) : nullptr;
}

uint64_t Workspace::revision() const { return state_->revision; }

CheckCounts Workspace::check_counts() const { return state_->counts; }

WorkspaceAnalysis Workspace::analyze(const CancelFlag* cancel, Pace pace) {
  State& state = *state_;
  WorkspaceAnalysis out;
  out.cancelled = !state.update_index(cancel);
  if (!out.cancelled) state.choose_targets();
  out.cancelled = out.cancelled || !state.check_roots(pace, cancel);
  out.partial = std::ranges::any_of(state.analyses, [](const auto& entry) { return entry.second.is_due(Pace::Pause); });
  // The roots that were not reached have positions in an older text.
  if (!out.cancelled) state.publish(out);
  for (const auto& [target, analysis] : state.analyses) out.uninstalled[target.root] = analysis.uninstalled();
  out.failures = std::exchange(state.failures, {});
  return out;
}

const std::vector<Finding>& Workspace::findings(const std::string& path) const {
  static const std::vector<Finding> kNone;
  const auto found = state_->published.find(path);
  return found == state_->published.end() ? kNone : found->second;
}

std::vector<Finding> Workspace::findings_with_fixes(const std::string& path, uint32_t begin, uint32_t end) {
  std::vector<Finding> out;
  std::map<std::tuple<DiagnosticKind, uint32_t, std::string>, size_t> wanted;
  for (const Finding& finding : findings(path)) {
    if (finding.location.end.byte < begin || end < finding.location.begin.byte) continue;
    if (!finding.fixes.empty() || fix_safety(finding.kind) != FixSafety::Suggestion)
      wanted.try_emplace({finding.kind, finding.location.begin.byte, finding.message}, out.size());
    out.push_back(finding);
  }
  if (wanted.empty()) return out;
  const std::vector<std::string> roots = roots_of(path);
  // A migration that is planned for one root could freeze the secret that another passes to the same module.
  if (roots.size() > 1)
    std::erase_if(wanted, [](const auto& entry) { return std::get<0>(entry.first) == diag::SecretInState.kind; });
  for (const std::string& root : roots) {
    if (wanted.empty()) break;
    std::shared_ptr<const Snapshot> compiled = state_->snapshots.find(resolved_path(root), Freshness::Current);
    if (compiled == nullptr || !compiled->has_findings)
      compiled = state_->compile_snapshot(resolved_path(root), nullptr, /*with_findings=*/true);
    const std::optional<FileId> file = compiled == nullptr ? std::nullopt : compiled->find(path);
    if (!file) continue;
    DocumentFileSystem files(state_->texts);
    RootFindings builder(*compiled->compilation, resolved_path(root), files);
    for (const Diagnostic& diagnostic : compiled->compilation->diags.all()) {
      if (diagnostic.range.file != *file) continue;
      Finding made = builder.make(diagnostic);
      const auto match = wanted.extract({made.kind, made.location.begin.byte, made.message});
      if (match.empty()) continue;
      state_->use_editor_paths(made);
      out[match.mapped()].fixes = std::move(made.fixes);
    }
  }
  return out;
}

std::vector<std::string> Workspace::roots_of(const std::string& path) {
  state_->update_index(nullptr);
  std::vector<std::string> out;
  for (AnalysisTarget& target : state_->targets_of(resolved_path(path), home_directories(path)))
    out.push_back(std::move(target.root));
  return state_->editor_paths(std::move(out));
}

std::vector<std::string> Workspace::roots() {
  state_->update_index(nullptr);
  return state_->editor_paths(state_->index.roots());
}

std::vector<std::string> Workspace::source_files() {
  state_->update_index(nullptr);
  return state_->editor_paths(state_->index.source_files());
}

std::shared_ptr<const Snapshot> Workspace::snapshot(const std::string& root, Freshness freshness) {
  const std::string resolved = resolved_path(root);
  const std::shared_ptr<const Snapshot> known = state_->snapshots.find(resolved, freshness);
  return known != nullptr ? known : state_->compile_snapshot(resolved, nullptr);
}

bool Workspace::renew_snapshot(const CancelFlag* cancel) {
  const std::optional<std::string> root = state_->snapshots.outdated_root();
  if (root) state_->compile_snapshot(*root, cancel);
  return root.has_value();
}

void Workspace::with_documents(llvm::function_ref<void()> work) const {
  DocumentFileSystem files(state_->texts);
  const load::ScopedFileSystem scope(&files);
  work();
}

}  // namespace pravo::driver
