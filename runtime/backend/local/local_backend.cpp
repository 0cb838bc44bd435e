#include "runtime/backend/local/local_backend.h"

#include <sys/stat.h>

#include "ir/diagnostics/runtime.h"
#include "runtime/backend/local/directory_backend.h"
#include "runtime/backend/local/local_lock.h"
#include "runtime/backend/local/state_file.h"
#include "runtime/state/cue/specification_state.h"
#include "runtime/support/digest.h"

namespace pravo::runtime {

namespace {

class LocalStore : public StateStore {
 public:
  LocalStore(StatePaths paths, LocalLock& lock) : paths_(std::move(paths)), lock_(lock) {}

  const std::string& read_name() const override { return paths_.read; }
  const std::string& write_name() const override { return paths_.write; }

  std::optional<Document> read(Diagnostics& diags) override {
    if (is_written_in_place()) finish_state_write(paths_.write);
    std::expected<std::string, FileError> text = read_state_file(paths_.read);
    if (!text) {
      diags.emit({}, diag::StateUnreadable, text.error().what);
      return std::nullopt;
    }
    read_ = !text->empty() ? std::make_shared<const std::string>(std::move(*text)) : nullptr;
    written_digest_.clear();
    return read_;
  }

  bool write(Contents contents, const std::string* previous, Diagnostics& diags) override {
    if (!is_unchanged(diags)) return false;
    const auto written = save_backup(previous).and_then([&] { return replace_file(contents); });
    if (!written) diags.emit({}, diag::StateWriteFailed, written.error().what);
    return written.has_value();
  }

  std::optional<LocalFiles> local_files() const override {
    // No file can be kept beside a pipe or a device.
    if (is_special_file(paths_.write)) return std::nullopt;
    return LocalFiles{paths_.write, mode_of_new_files()};
  }

  void remove_temporary_files() override {
    for (const std::string& path : {paths_.write, state_copy_path(paths_.write), paths_.backup, lock_.info_path()})
      remove_unfinished(path);
  }

 private:
  // Without the lock nobody waits for this run, and two writers in one file could mix their states.
  bool is_written_in_place() const { return lock_.is_held() && !is_special_file(paths_.write); }

  // False, after an error, if another program wrote the file.
  bool is_unchanged(Diagnostics& diags) const {
    // A pipe or a device keeps nothing that could have changed, and reading it may never end.
    if (is_special_file(paths_.write)) return true;
    const std::expected<std::string, FileError> now = read_state_file(paths_.write);
    if (!now) {
      diags.emit({}, diag::StateWriteFailed, now.error().what);
      return false;
    }
    if (paths_.read != paths_.write) return true;
    if (!written_digest_.empty() ? sha256_hex(*now) == written_digest_ : read_ ? *now == *read_ : now->empty())
      return true;
    diags.emit({}, diag::StateReplaced, paths_.write);
    return false;
  }

  std::expected<void, FileError> save_backup(const std::string* previous) const {
    if (paths_.backup == "-") return {};
    // With -state-out, what is overwritten is not what was read.
    std::expected<std::string, FileError> overwritten;
    if (paths_.read != paths_.write) {
      if (written_digest_.empty() && !is_special_file(paths_.write)) overwritten = read_state_file(paths_.write);
      if (!overwritten) return std::unexpected(overwritten.error());
      previous = overwritten->empty() ? nullptr : &*overwritten;
    }
    if (previous == nullptr) return {};
    WriteOptions options;
    // It outlives the removal of a secret from the state, so it does not keep the mode that Terraform gave it.
    options.prepare = [](int fd) { return ::fchmod(fd, S_IRUSR | S_IWUSR) == 0 || errno == EPERM; };
    return write_file_atomic(paths_.backup, *previous, options);
  }

  std::expected<void, FileError> replace_file(Contents contents) {
    create_parent_directories(paths_.write);
    std::string digest;
    const auto text = [&](TextSink file) { digest = contents(file); };
    auto written = is_written_in_place() ? overwrite_state_file(paths_.write, whole_text(text), mode_of_new_files())
                                         : stream_file_atomic(paths_.write, text);
    if (written) written_digest_ = std::move(digest);
    return written;
  }

  mode_t mode_of_new_files() const {
    struct stat info {};
    const bool has_state = read_ || !written_digest_.empty();
    return has_state && ::stat(paths_.write.c_str(), &info) == 0 && S_ISREG(info.st_mode) ? info.st_mode & 0777 : 0600;
  }

  const StatePaths paths_;
  LocalLock& lock_;
  Document read_;
  std::string written_digest_;  // empty: no write since the read
};

}  // namespace

StateBackend local_backend(StatePaths paths) {
  // A file is a whole state in one document, such as a backup.
  struct stat status {};
  const bool is_file = ::stat(paths.read.c_str(), &status) == 0 && !S_ISDIR(status.st_mode);
  if (paths.specification && !is_file) return directory_backend(paths);
  const StateCodec& codec = paths.specification ? specification_state_codec() : state_v4_codec();
  if (paths.write.empty()) paths.write = paths.read;
  if (paths.backup.empty()) paths.backup = paths.write + ".backup";
  auto lock = std::make_unique<LocalLock>(paths.write);
  auto store = std::make_unique<LocalStore>(std::move(paths), *lock);
  return {std::move(lock), std::move(store), &codec};
}

}  // namespace pravo::runtime
