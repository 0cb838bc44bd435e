#include <cerrno>
#include <filesystem>
#include <unordered_map>
#include <unordered_set>

#include <fmt/format.h>

#include "ir/diagnostics/runtime.h"
#include "runtime/backend/local/state_directory.h"
#include "runtime/state/cue/cue_data.h"
#include "runtime/state/cue_file_names.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

// One attempt. It may fail because a writer is at work; head() then differs from that of a later attempt.
class StateDirectoryReader {
 public:
  explicit StateDirectoryReader(const std::string& directory) : directory_(directory) {
    is_committing_ = read_part(kCommitFile, head_);
    has_head_ = is_committing_ || read_part(kManifestFile, head_);
  }

  // The text of `commit`, else that of the manifest.
  const std::string& head() const { return head_; }
  Diagnostics take_problems() { return std::move(problems_); }

  std::optional<Manifest> read_manifest() {
    if (problems_.has_errors()) return std::nullopt;
    if (!has_head_) return Manifest();
    std::string_view text = head_;
    if (is_committing_) {
      for (const BundledFile& file : split_bundle(head_).value_or(std::vector<BundledFile>()))
        committed_[file.name] = file.text;
      text = committed_[kManifestFile];
    }
    uint64_t version = 0;
    std::expected<Manifest, std::string> manifest = parse_manifest(text, version);
    if (version > kManifestVersion)
      problems_.emit({}, diag::StateVersion, directory_, version, kManifestVersion);
    else if (!manifest)
      refuse(is_committing_ ? kCommitFile : kManifestFile, manifest.error());
    return manifest ? std::optional(std::move(*manifest)) : std::nullopt;
  }

  std::optional<DirectoryContents> read_contents() {
    std::optional<Manifest> manifest = read_manifest();
    if (!manifest) return std::nullopt;
    DirectoryContents contents{std::move(*manifest), {}};
    std::string document;
    for (const ManifestEntry& entry : contents.manifest)
      if (!append_listed(entry, document)) return std::nullopt;
    if (has_head_) contents.document = std::make_shared<const std::string>(std::move(document));
    // A commit that is under way has yet to remove the records that it no longer lists.
    if (!is_committing_) refuse_unlisted(contents.manifest);
    if (problems_.has_errors()) return std::nullopt;
    return contents;
  }

 private:
  std::string path_of(std::string_view name) const { return fmt::format("{}/{}", directory_, name); }

  bool refuse(std::string_view name, std::string_view why) {
    problems_.emit({}, diag::StateDamaged, printable(path_of(name)), why)
        .help(fmt::format("restore the file; or move the directory away and `pravoc state push` a copy, such as "
                          "`{}.backup`, which has the state before the last change",
                          directory_));
    return false;
  }

  bool read_part(std::string_view name, std::string& text) {
    std::expected<std::string, FileError> contents = read_file(path_of(name));
    if (!contents && !contents.error().is_missing() && !problems_.has_errors())
      problems_.emit({}, diag::StateUnreadable, contents.error().what);
    if (contents) text = std::move(*contents);
    return contents.has_value();
  }

  bool append_listed(const ManifestEntry& entry, std::string& document) {
    std::string text;
    if (const auto found = committed_.find(entry.name); found != committed_.end())
      text = found->second;
    else if (!read_part(entry.name, text))
      return !problems_.has_errors() && refuse(entry.name, "it is missing, but the manifest lists it");
    if (state_file_digest(text) == entry.digest) {
      append_bundled_file(document, entry.name, text);
      return true;
    }
    std::string why = "it was edited or damaged, so it does not match the manifest";
    if (entry.name.ends_with(".cue")) why = cue_file_to_json(text).error_or(why);
    return refuse(entry.name, why);
  }

  // Going on without such a record would lose track of its object.
  void refuse_unlisted(const Manifest& manifest) {
    std::unordered_set<std::string_view> listed;
    for (const ManifestEntry& entry : manifest) listed.insert(entry.name);
    std::error_code error;
    bool has_files = false;
    for (std::filesystem::directory_iterator it(path_of(kRecordFolder), error), end; !error && it != end;
         it.increment(error)) {
      const std::string file = it->path().filename().string();
      const std::string name = std::string(kRecordFolder) + file;
      if (file.starts_with('.')) continue;
      has_files = true;
      if (!has_head_ || !name.ends_with(".cue") || listed.contains(name)) continue;
      refuse(name, "the manifest does not list this record");
      return;
    }
    for (const std::string_view name : {kMetaFile, kOutputsFile, kTransactionsFile, kEncryptedFile})
      has_files = has_files || std::filesystem::exists(path_of(name), error);
    if (!has_head_ && has_files) refuse(kManifestFile, "it is missing, but other files of the state exist");
  }

  const std::string& directory_;
  Diagnostics problems_;
  std::string head_;
  bool is_committing_ = false;
  bool has_head_ = false;
  std::unordered_map<std::string_view, std::string_view> committed_;
};

}  // namespace

std::optional<DirectoryContents> read_state_directory(const std::string& directory, Diagnostics& diags) {
  constexpr int kMostReadAttempts = 200;
  for (int attempt = 0; attempt < kMostReadAttempts; ++attempt) {
    StateDirectoryReader reader(directory);
    if (std::optional<DirectoryContents> contents = reader.read_contents()) return contents;
    if (StateDirectoryReader(directory).head() != reader.head()) continue;
    diags.append(reader.take_problems());
    return std::nullopt;
  }
  diags.emit({}, diag::StateUnreadable, fmt::format("another run keeps changing `{}`", directory));
  return std::nullopt;
}

std::optional<Manifest> read_current_manifest(const std::string& directory, Diagnostics& diags) {
  StateDirectoryReader reader(directory);
  std::optional<Manifest> manifest = reader.read_manifest();
  diags.append(reader.take_problems());
  return manifest;
}

}  // namespace pravo::runtime
