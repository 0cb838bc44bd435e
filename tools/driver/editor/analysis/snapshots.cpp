#include "tools/driver/editor/analysis/snapshots.h"

#include <algorithm>
#include <utility>

#include <llvm/ADT/Hashing.h>
#include <llvm/Support/FileSystem.h>

#include "frontend/files/file_system.h"
#include "frontend/files/files.h"
#include "tools/driver/check/check_root.h"
#include "tools/driver/check/unfinished_code.h"
#include "tools/driver/check/value_check.h"
#include "tools/driver/check/value_sets.h"
#include "tools/driver/compile/preflight.h"
#include "tools/driver/editor/analysis/analysis_cache.h"
#include "tools/driver/editor/analysis/observed_check.h"

namespace pravo::driver {

namespace {

// Beyond the first few, snapshots are kept while their sources are small.
constexpr size_t kAlwaysKeptSnapshots = 4;
constexpr size_t kMaxSnapshots = 16;
constexpr size_t kMaxSnapshotBytes = size_t{2} << 20;

size_t disk_stamp(const FileAccesses& inputs) {
  llvm::hash_code stamp = 0;
  for (const std::set<std::string>* paths : {&inputs.files, &inputs.listed})
    for (const std::string& path : *paths)
      if (llvm::sys::fs::file_status status; !llvm::sys::fs::status(path, status))
        stamp =
            llvm::hash_combine(stamp, status.getSize(), status.getLastModificationTime().time_since_epoch().count());
  return stamp;
}

std::shared_ptr<const std::vector<ValueSet>> usable_value_sets(CheckedRoot& root, const RootOptions& options) {
  Compilation& c = *root.compilation;
  if (!c.program || !c.is_terraform() || has_reference_cycle(c.diags)) return nullptr;
  if (!c.diags.empty() && !has_only_environments(c, options)) {
    Diagnostics found;
    c.inputs = c.configuration->read_inputs({}, nullptr, found);
    if (!forget_unfinished_inputs(c, found, c.inputs)) return nullptr;
  }
  Diagnostics findings = std::exchange(c.diags, {});
  load_preflight(c, options.directory);
  auto sets = std::make_shared<const std::vector<ValueSet>>(read_value_sets(c, options, root.library));
  c.diags = std::move(findings);
  return sets;
}

}  // namespace

std::optional<FileId> Snapshot::find(const std::string& path) const {
  auto at = std::ranges::find(paths, path);
  if (at == paths.end()) at = std::ranges::find(paths, resolved_path(path));
  if (at == paths.end()) return std::nullopt;
  return FileId(static_cast<uint32_t>(at - paths.begin()));
}

void SnapshotCache::edited(const std::string& path) {
  for (Entry& entry : entries_) entry.snapshot->is_outdated |= entry.inputs.may_depend_on(path);
  drop_small_outdated();
}

void SnapshotCache::outdate() {
  for (Entry& entry : entries_) entry.snapshot->is_outdated = true;
  drop_small_outdated();
}

// A query can afford to compile these again.
void SnapshotCache::drop_small_outdated() {
  entries_.remove_if([](const Entry& entry) {
    return entry.snapshot->is_outdated &&
           incremental::source_bytes(*entry.snapshot->compilation) <= kKeystrokeBytes / 2;
  });
}

void SnapshotCache::replaced(const std::string& path) {
  entries_.remove_if([&](const Entry& entry) { return entry.inputs.may_depend_on(path); });
}

std::optional<std::string> SnapshotCache::outdated_root() const {
  const auto at = std::ranges::find_if(entries_, [](const Entry& entry) { return entry.snapshot->is_outdated; });
  return at == entries_.end() ? std::nullopt : std::optional(at->root);
}

std::shared_ptr<const Snapshot> SnapshotCache::find(const std::string& root, Freshness freshness) {
  const auto at = std::ranges::find(entries_, root, &Entry::root);
  if (at == entries_.end()) return nullptr;
  entries_.splice(entries_.begin(), entries_, at);
  // The editor may not watch files.
  if (!at->snapshot->is_outdated) at->snapshot->is_outdated = disk_stamp(at->inputs) != at->stamp;
  return at->snapshot->is_outdated && freshness == Freshness::Current ? nullptr : at->snapshot;
}

std::shared_ptr<const Snapshot> SnapshotCache::compile(const std::string& root, const DocumentTexts& documents,
                                                       EditorPath editor_path, bool with_findings) {
  CachingFileSystem files(documents);
  const load::ScopedFileSystem scope(&files);
  RootOptions options;
  options.directory = root;
  options.threads = 1;
  options.tests = with_findings;
  options.keep_syntax = true;
  options.whole_root = false;
  const std::shared_ptr<CheckedRoot> checked = load_root(options);
  std::vector<Diagnostic> losses;
  std::ranges::copy_if(checked->compilation->diags.all(), std::back_inserter(losses), loses_code);
  const auto unfinished = find_unfinished_code(checked->compilation->sources, losses);
  (with_findings ? check_loaded_root : lower_loaded_root)(*checked, options);

  auto snapshot = std::make_shared<Snapshot>();
  snapshot->has_findings = with_findings;
  if (unfinished) {
    snapshot->unfinished = *unfinished;
    snapshot->value_sets = usable_value_sets(*checked, options);
  }
  snapshot->root = editor_path(root);
  snapshot->compilation = std::shared_ptr<Compilation>(checked, checked->compilation.get());
  const Compilation& compilation = *snapshot->compilation;
  for (uint32_t i = 0; i < compilation.sources.size(); ++i) {
    const std::string& path = files.resolve(load::join_path(root, compilation.sources.name(FileId(i))));
    snapshot->paths.push_back(files.accesses().files.contains(path) ? editor_path(path) : std::string());
  }

  entries_.remove_if([&](const Entry& entry) { return entry.root == root; });
  entries_.push_front({root, snapshot, files.accesses(), disk_stamp(files.accesses())});
  size_t count = 0;
  size_t bytes = 0;
  entries_.remove_if([&](const Entry& entry) {
    bytes += incremental::source_bytes(*entry.snapshot->compilation);
    return ++count > kAlwaysKeptSnapshots && (count > kMaxSnapshots || bytes > kMaxSnapshotBytes);
  });
  return snapshot;
}

}  // namespace pravo::driver
