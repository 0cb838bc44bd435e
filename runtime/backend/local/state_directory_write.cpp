#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "ir/base/check.h"
#include "runtime/backend/local/state_directory.h"
#include "runtime/state/cue_file_names.h"

namespace pravo::runtime {

namespace {

constexpr std::string_view kUnfinishedFile = ".new";
constexpr mode_t kStateFileMode = 0600;
constexpr mode_t kRecordFolderMode = 0755;
// Beyond this, flushing the whole file system once is faster than flushing each file.
constexpr size_t kMostSingleFlushes = 64;

std::optional<mode_t> permissions_of(const std::string& path) {
  struct stat status {};
  if (::stat(path.c_str(), &status) != 0) return std::nullopt;
  return status.st_mode & ACCESSPERMS;
}

std::vector<BundledFile> files_of_bundle(std::string_view document) {
  return split_bundle(document).value_or(std::vector<BundledFile>());
}

}  // namespace

StateDirectoryWriter::StateDirectoryWriter(std::string directory, WriteStepHook before_step)
    : directory_(std::move(directory)), before_step_(before_step ? std::move(before_step) : [] {}) {
  std::error_code error;
  if (std::filesystem::create_directories(directory_, error)) sync_directory(directory_of(directory_));
  handle_ = FileHandle(::open(directory_.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (error) errno = error.value();
  if (!handle_.valid()) {
    fail("open", {});
    return;
  }
  // On a file system without such locks only the lock of the state excludes other writers.
  while (::flock(handle_.get(), LOCK_EX) != 0 && errno == EINTR) continue;
}

std::string StateDirectoryWriter::path_of(std::string_view name) const {
  return fmt::format("{}/{}", directory_, name);
}

bool StateDirectoryWriter::fail(std::string_view verb, std::string_view name) {
  const int code = errno;
  error_ = {code, fmt::format("cannot {} `{}`: {}", verb, path_of(name), error_text(code))};
  return false;
}

// A file keeps its mode and a new one gets that of the manifest, so a state that was opened to a group stays open.
bool StateDirectoryWriter::replace_file(std::string_view name, std::string_view text, bool durable) {
  const std::string path = path_of(name);
  const std::string unfinished = path_of(kUnfinishedFile);
  std::optional<mode_t> mode = permissions_of(path);
  if (!mode) mode = permissions_of(path_of(kManifestFile));
  before_step_();
  const FileHandle file(
      ::open(unfinished.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode.value_or(kStateFileMode)));
  if (!file.valid()) return fail("write", name);
  before_step_();
  const bool written = (!mode || ::fchmod(file.get(), *mode) == 0) && write_all(file.get(), text) &&
                       (!durable || ::fsync(file.get()) == 0);
  if (written) before_step_();
  if (written && ::rename(unfinished.c_str(), path.c_str()) == 0) return true;
  fail("write", name);
  ::unlink(unfinished.c_str());
  return false;
}

bool StateDirectoryWriter::remove_file(std::string_view name) {
  before_step_();
  return ::unlink(path_of(name).c_str()) == 0 || errno == ENOENT || fail("remove", name);
}

// Only files that the old manifest lists are ours to remove.
bool StateDirectoryWriter::remove_unlisted_files(std::string_view manifest_text) {
  const auto old_text = read_file_or_empty(path_of(kManifestFile));
  error_ = old_text.error_or({});
  if (!old_text) return false;
  uint64_t version = 0;
  const auto before = parse_manifest(*old_text, version);
  const auto after = parse_manifest(manifest_text, version);
  if (!before || !after) return true;
  std::unordered_set<std::string_view> listed;
  for (const ManifestEntry& entry : *after) listed.insert(entry.name);
  return std::ranges::all_of(
      *before, [&](const ManifestEntry& entry) { return listed.contains(entry.name) || remove_file(entry.name); });
}

// Every step can be repeated. The manifest comes last, because the old one tells which files to remove.
bool StateDirectoryWriter::copy_to_places(std::string_view commit) {
  std::vector<BundledFile> files = files_of_bundle(commit);
  errno = EINVAL;
  if (files.empty() || files.back().name != kManifestFile) return fail("use", kCommitFile);
  const std::string_view manifest_text = files.back().text;
  files.pop_back();
  if (!std::ranges::all_of(files, is_state_file_name, &BundledFile::name)) return fail("use", kCommitFile);

  const std::string records = path_of(kRecordFolder);
  before_step_();
  if (::mkdir(records.c_str(), kRecordFolderMode) != 0 && errno != EEXIST) return fail("create", kRecordFolder);
  const bool flushes_each = files.size() <= kMostSingleFlushes;
  for (const BundledFile& file : files)
    if (!replace_file(file.name, file.text, flushes_each)) return false;
  if (!remove_unlisted_files(manifest_text)) return false;
  if (flushes_each ? !sync_directory(records) : ::syncfs(handle_.get()) != 0) return fail("flush", kRecordFolder);
  if (!replace_file(kManifestFile, manifest_text, true)) return false;
  if (::fsync(handle_.get()) != 0) return fail("flush", {});
  return remove_file(kCommitFile);
}

bool StateDirectoryWriter::finish_commit() {
  if (!handle_.valid() || !remove_file(kUnfinishedFile)) return false;
  const auto commit = read_file(path_of(kCommitFile));
  if (commit) return copy_to_places(*commit);
  if (!commit.error().is_missing()) error_ = commit.error();
  return commit.error().is_missing();
}

// Files are compared byte for byte: the journal knows a state by the digest of the document that was written.
bool StateDirectoryWriter::write(std::string document, DirectoryContents& stored) {
  const std::vector<BundledFile> old_files = files_of_bundle(stored.document ? std::string_view(*stored.document) : "");
  PRAVOC_CHECK(old_files.size() == stored.manifest.size());
  std::unordered_map<std::string_view, size_t> old_index;
  for (size_t i = 0; i < old_files.size(); ++i) old_index.emplace(old_files[i].name, i);
  Manifest next;
  std::string commit;
  for (const BundledFile& file : files_of_bundle(document)) {
    const auto found = old_index.find(file.name);
    if (found != old_index.end() && old_files[found->second].text == file.text &&
        ::access(path_of(file.name).c_str(), F_OK) == 0) {
      next.push_back(stored.manifest[found->second]);
      continue;
    }
    next.push_back({std::string(file.name), state_file_digest(file.text)});
    append_bundled_file(commit, file.name, file.text);
  }
  append_bundled_file(commit, kManifestFile, format_manifest(next));
  if (!replace_file(kCommitFile, commit, true)) return false;
  stored = {std::move(next), std::make_shared<const std::string>(std::move(document))};
  if (::fsync(handle_.get()) != 0) return fail("flush", {});
  return copy_to_places(commit);
}

}  // namespace pravo::runtime
