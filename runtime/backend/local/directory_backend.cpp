#include "runtime/backend/local/directory_backend.h"

#include <cerrno>
#include <utility>

#include <unistd.h>

#include "ir/diagnostics/runtime.h"
#include "runtime/backend/local/git_ignore.h"
#include "runtime/backend/local/local_lock.h"
#include "runtime/state/cue/specification_state.h"
#include "runtime/state/cue_file_names.h"
#include "runtime/support/paths.h"

namespace pravo::runtime {

namespace {

// The lock is inside the directory, so that it holds for every path that leads there.
class DirectoryLock final : public StateLock {
 public:
  explicit DirectoryLock(std::string directory) : directory_(std::move(directory)), lock_(directory_ + "/lock") {}
  ~DirectoryLock() override { release(); }
  DirectoryLock(const DirectoryLock&) = delete;
  DirectoryLock& operator=(const DirectoryLock&) = delete;

  Attempt try_acquire(const LockInfo& info) override {
    creates_directory_ = ::access(directory_.c_str(), F_OK) != 0;
    Attempt attempt = lock_.try_acquire(info);
    // The previous holder may just have removed the empty directory.
    if (attempt.error.code == ENOENT) attempt = lock_.try_acquire(info);
    is_held_ = attempt.acquired;
    return attempt;
  }
  void release() override {
    lock_.release();
    // A run that wrote nothing leaves nothing. The call fails if the directory has a file.
    if (std::exchange(is_held_, false) && creates_directory_) ::rmdir(directory_.c_str());
  }
  std::optional<LockInfo> holder() const override { return lock_.holder(); }

  bool is_held() const { return is_held_; }
  std::string info_path() const { return lock_.info_path(); }

 private:
  std::string directory_;
  LocalLock lock_;
  bool is_held_ = false;
  bool creates_directory_ = false;
};

class DirectoryStore final : public StateStore {
 public:
  DirectoryStore(std::string directory, std::string backup, const DirectoryLock& lock, WriteStepHook before_step)
      : directory_(std::move(directory)),
        backup_(std::move(backup)),
        lock_(lock),
        before_step_(std::move(before_step)) {}

  const std::string& read_name() const override { return directory_; }
  const std::string& write_name() const override { return directory_; }

  std::optional<Document> read(Diagnostics& diags) override {
    std::optional<DirectoryContents> contents = read_state_directory(directory_, diags);
    if (!contents) return std::nullopt;
    // The state is whole without this, but other roots read outputs.json alone. The next write reports a failure.
    if (lock_.is_held()) StateDirectoryWriter(directory_, before_step_).finish_commit();
    stored_ = std::move(*contents);
    if (stored_.manifest.empty() || stored_.manifest.front().name != kEncryptedFile) return stored_.document;
    return std::make_shared<const std::string>(stored_.document->substr(stored_.document->find('\n') + 1));
  }

  bool write(Contents contents, const std::string* previous, Diagnostics& diags) override {
    if (backup_ != "-" && lies_in(backup_, directory_)) {
      diags.emit({}, diag::StateWriteFailed, "the backup must not be inside the state directory");
      return false;
    }
    StateDirectoryWriter writer(directory_, before_step_);
    if (writer.error().code != 0) return report(writer.error(), diags);
    const std::optional<Manifest> current = read_current_manifest(directory_, diags);
    if (!current) return false;
    if (*current != stored_.manifest) {
      diags.emit({}, diag::StateReplaced, directory_);
      return false;
    }
    if (!writer.finish_commit()) return report(writer.error(), diags);
    if (current->empty())
      if (const auto ignored = ignore_new_state(directory_); !ignored)
        diags.emit({}, diag::StateNotIgnored, ignored.error().what);
    if (previous != nullptr && backup_ != "-")
      if (const auto saved = write_file_atomic(backup_, *previous); !saved) return report(saved.error(), diags);
    std::string document = whole_text([&](TextSink sink) { contents(sink); });
    // The same commit then removes the plain files, so a kill leaves one form or the other.
    if (looks_encrypted(document)) append_bundled_file(document, kEncryptedFile, std::exchange(document, {}));
    return writer.write(std::move(document), stored_) || report(writer.error(), diags);
  }

  std::optional<LocalFiles> local_files() const override { return LocalFiles{directory_ + "/run"}; }

  void remove_temporary_files() override {
    remove_unfinished(backup_);
    remove_unfinished(lock_.info_path());
  }

 private:
  static bool report(const FileError& error, Diagnostics& diags) {
    diags.emit({}, diag::StateWriteFailed, error.what);
    return false;
  }

  const std::string directory_;
  const std::string backup_;
  const DirectoryLock& lock_;
  const WriteStepHook before_step_;
  DirectoryContents stored_;  // what was last read or written
};

}  // namespace

StateBackend directory_backend(const StatePaths& paths, WriteStepHook before_step) {
  std::string directory = paths.read;
  while (directory.size() > 1 && directory.ends_with('/')) directory.pop_back();
  std::string backup = paths.backup.empty() ? directory + ".backup" : paths.backup;
  auto lock = std::make_unique<DirectoryLock>(directory);
  auto store = std::make_unique<DirectoryStore>(std::move(directory), std::move(backup), *lock, std::move(before_step));
  return {std::move(lock), std::move(store), &specification_state_codec()};
}

}  // namespace pravo::runtime
