#include "tools/driver/editor/analysis/snapshots.h"

#include <algorithm>
#include <utility>

#include "frontend/terraform/load/file_system.h"
#include "frontend/terraform/load/files.h"
#include "tools/driver/check/check_root.h"
#include "tools/driver/editor/analysis/analysis_cache.h"
#include "tools/driver/editor/analysis/observed_check.h"

namespace pravo::driver {

namespace {

constexpr size_t kMaxSnapshots = 4;

}  // namespace

std::optional<FileId> Snapshot::find(const std::string& path) const {
  auto at = std::ranges::find(paths, path);
  if (at == paths.end()) at = std::ranges::find(paths, resolved_path(path));
  if (at == paths.end()) return std::nullopt;
  return FileId(static_cast<uint32_t>(at - paths.begin()));
}

void SnapshotCache::edited(const std::string& path) {
  for (Entry& entry : entries_) entry.outdated |= entry.inputs.may_depend_on(path);
  drop_small_outdated();
}

void SnapshotCache::outdate() {
  for (Entry& entry : entries_) entry.outdated = true;
  drop_small_outdated();
}

// A query can afford to compile these again.
void SnapshotCache::drop_small_outdated() {
  entries_.remove_if([](const Entry& entry) {
    return entry.outdated && incremental::source_bytes(*entry.snapshot->compilation) <= kKeystrokeBytes / 2;
  });
}

void SnapshotCache::replaced(const std::string& path) {
  entries_.remove_if([&](const Entry& entry) { return entry.inputs.may_depend_on(path); });
}

std::optional<std::string> SnapshotCache::outdated_root() const {
  const auto at = std::ranges::find_if(entries_, &Entry::outdated);
  return at == entries_.end() ? std::nullopt : std::optional(at->root);
}

std::shared_ptr<const Snapshot> SnapshotCache::find(const std::string& root, Freshness freshness) {
  const auto at = std::ranges::find(entries_, root, &Entry::root);
  if (at == entries_.end()) return nullptr;
  entries_.splice(entries_.begin(), entries_, at);
  return at->outdated && freshness == Freshness::Current ? nullptr : at->snapshot;
}

std::shared_ptr<const Snapshot> SnapshotCache::compile(const std::string& root, const DocumentTexts& documents,
                                                       EditorPath editor_path) {
  CachingFileSystem files(documents);
  const load::ScopedFileSystem scope(&files);
  RootOptions options;
  options.directory = root;
  options.keep_syntax = true;
  options.whole_root = false;
  const std::shared_ptr<CheckedRoot> checked = check_root(options);

  auto snapshot = std::make_shared<Snapshot>();
  snapshot->root = editor_path(root);
  snapshot->compilation = std::shared_ptr<Compilation>(checked, checked->compilation.get());
  const Compilation& compilation = *snapshot->compilation;
  for (uint32_t i = 0; i < compilation.sources.size(); ++i) {
    const std::string& path = files.resolve(load::join_path(root, compilation.sources.name(FileId(i))));
    snapshot->paths.push_back(files.accesses().files.contains(path) ? editor_path(path) : std::string());
  }

  entries_.remove_if([&](const Entry& entry) { return entry.root == root; });
  entries_.push_front({root, snapshot, files.accesses()});
  if (entries_.size() > kMaxSnapshots) entries_.pop_back();
  return snapshot;
}

}  // namespace pravo::driver
