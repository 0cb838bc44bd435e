#include "runtime/backend/remote/remote_state.h"

#include <algorithm>
#include <thread>

#include <fmt/format.h>

#include "ir/diagnostics/remote.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/backend/remote/remote_journals.h"

namespace pravo::remote {

namespace {

class RemoteStore final : public runtime::StateStore {
 public:
  RemoteStore(RemoteLock& lock, const RemoteOptions& options)
      : lock_(lock),
        client_(lock.client()),
        name_(client_.name()),
        backup_(options.backup),
        journals_(lock, {lock.client(), options.local_directory, options.spare_directories}) {}

  const std::string& read_name() const override { return name_; }
  const std::string& write_name() const override { return name_; }
  runtime::JournalStore* journals() override { return &journals_; }
  bool is_remote() const override { return true; }

  std::optional<Document> read(Diagnostics& diags) override {
    std::thread listing([this] { journals_.refresh(); });
    std::expected<Stored, Failure> stored = get();
    listing.join();
    if (!stored) {
      diags.emit({}, diag::StateUnreadable, stored.error().what);
      return std::nullopt;
    }
    base_ = std::move(*stored);
    return base_.data && !base_.data->empty() ? std::make_shared<const std::string>(*base_.data) : nullptr;
  }

  bool is_as_read(bool has_effects, Diagnostics& diags) override {
    if (client_.side_store() == nullptr || (!has_effects && lock_.is_held())) return true;
    if (const std::string other = journals_.newcomer(); !other.empty()) {
      diags.emit({}, diag::StateLocked, name_)
          .note({}, fmt::format("that run has begun to write `{}` since this one read the state", other))
          .help("nothing was changed; wait for that run to finish, and give both runs the same lock");
      return false;
    }
    // After the list, since a run writes the state before it removes its journal.
    const std::expected<Stored, Failure> now = get();
    if (!now || is_own(now->data)) return true;
    diags.emit({}, diag::StateReplaced, name_).help("nothing was changed; run the command again");
    return false;
  }

  bool write(Contents contents, const std::string* previous, Diagnostics& diags) override {
    lock_.retries().outage->has_changes = true;
    std::string data = runtime::whole_text([&](runtime::TextSink sink) { contents(sink); });
    if (previous != nullptr && !backup_.empty())
      if (const auto saved = runtime::write_file_atomic(backup_, *previous); !saved) {
        diags.emit({}, diag::StateWriteFailed, saved.error().what)
            .help("this file is the backup; name another place for it with `-backup=FILE`");
        return false;
      }
    // The new holder may be a program that does not compare before it writes.
    Status failure = lock_.confirm();
    if (failure && failure->kind == Failure::Kind::Conflict) {
      if (!std::ranges::contains(diags.all(), diag::StateLockLost.kind, &Diagnostic::kind))
        diags.emit({}, diag::StateLockLost, name_);
      lock_.set_superseded();
      return false;
    }
    if (!failure) failure = put(std::move(data));
    if (!failure) failure = with_retries(lock_.retries(), [&] { return client_.finish_put(base_.data.value_or("")); });
    if (failure && failure->kind == Failure::Kind::Conflict)
      diags.emit({}, diag::StateReplaced, name_);
    else if (failure)
      diags.emit({}, diag::StateWriteFailed, failure->what);
    if (failure && failure->kind == Failure::Kind::Conflict) lock_.set_superseded();
    lock_.set_outdated(failure && failure->kind != Failure::Kind::Conflict);
    return !failure;
  }

  bool remove(Diagnostics& diags) override {
    Status failure = with_retries(lock_.retries(), [&] { return client_.remove(); });
    if (!failure) failure = journals_.remove_all();
    if (failure) diags.emit({}, diag::StateWriteFailed, failure->what);
    return !failure;
  }

 private:
  std::expected<Stored, Failure> get() {
    return with_retries(lock_.retries(), [&] { return client_.get(); });
  }

  bool is_own(const std::optional<std::string>& data) const {
    // Locking may have made an empty placeholder.
    return data.value_or("") == base_.data.value_or("") || (uncertain_ && data == uncertain_);
  }

  // After a failure the state is read back: the write may have arrived, or only the version may have changed.
  Status put(std::string data) {
    for (Attempts attempts(lock_.retries());;) {
      std::expected<std::string, Failure> version = client_.put(data, base_);
      if (version) return settle({std::move(data), std::move(*version)});
      const Failure::Kind kind = version.error().kind;
      if (kind == Failure::Kind::Denied || kind == Failure::Kind::Permanent) return status_of(version);
      const bool may_repeat = attempts.wait_for_next(version.error());
      std::expected<Stored, Failure> now = get();
      if (now && now->data == data) return settle(std::move(*now));
      if (now && !is_own(now->data)) return Failure{Failure::Kind::Conflict, "it has changed"};
      if (now) base_ = std::move(*now);
      if (!now || !may_repeat) {
        uncertain_ = std::move(data);
        return Failure{Failure::Kind::Transient, status_of(now).value_or(version.error()).what};
      }
    }
  }

  Status settle(Stored stored) {
    base_ = std::move(stored);
    uncertain_.reset();
    return std::nullopt;
  }

  RemoteLock& lock_;
  Client& client_;
  const std::string name_;
  const std::string backup_;
  RemoteJournals journals_;
  Stored base_;
  std::optional<std::string> uncertain_;  // of a write that failed, but may have arrived
};

}  // namespace

runtime::StateBackend remote_state(std::shared_ptr<Backend> backend, const std::string& workspace,
                                   const RemoteOptions& options) {
  auto lock = std::make_unique<RemoteLock>(std::move(backend), workspace, options.outage, options.lease_duration);
  auto store = std::make_unique<RemoteStore>(*lock, options);
  return {std::move(lock), std::move(store), options.codec};
}

std::expected<std::vector<std::string>, Failure> list_workspaces(Backend& backend) {
  if (!backend.has_workspaces()) return std::vector{backend.only_workspace()};
  std::expected<std::vector<std::string>, Failure> names =
      with_retries(backend.retry_policy(), [&] { return backend.workspaces(); });
  if (!names) return names;
  std::erase(*names, "default");
  std::ranges::sort(*names);
  names->erase(std::unique(names->begin(), names->end()), names->end());
  if (backend.has_default()) names->insert(names->begin(), "default");
  return names;
}

}  // namespace pravo::remote
