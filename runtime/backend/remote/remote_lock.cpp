#include "runtime/backend/remote/remote_lock.h"

#include <cerrno>
#include <utility>

#include <fmt/format.h>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/remote.h"
#include "runtime/support/visible.h"

namespace pravo::remote {

runtime::StateLock::Attempt RemoteLock::try_acquire(const LockInfo& info) {
  if (!client_->has_lock()) return {true, {}, {}};
  info_ = info;
  bool uncertain = false;
  const Outcome<LockAttempt> attempt = with_retries(retries_, [&] {
    Outcome<LockAttempt> one = client_->lock(info);
    uncertain |= one.failure && one.failure->kind == Failure::Kind::Transient;
    return one;
  });
  if (attempt.failure) {
    // A request whose reply was lost may have taken it.
    const bool may_be_left = uncertain && client_->unlock().has_value();
    return {false,
            {},
            {EIO,
             attempt.failure->what + (may_be_left ? fmt::format("; a lock with the id {} may be left", info.id) : "")}};
  }
  if (!attempt.value.acquired) return {false, attempt.value.holder, {}};
  held_ = true;
  lost_ = stopping_ = false;
  watcher_ = std::thread([this] { watch(); });
  return {true, {}, {}};
}

void RemoteLock::ask_store() {
  // No answer is no evidence: the next write asks again.
  const Outcome<bool> holds = client_->holds_lock();
  if (!holds.failure && !holds.value) lost_ = true;
}

void RemoteLock::watch() {
  constexpr auto kInterval = std::chrono::seconds(2);
  std::unique_lock lock(mutex_);
  while (!lost_ && !wake_.wait_for(lock, kInterval, [this] { return stopping_; })) {
    lock.unlock();
    ask_store();
    lock.lock();
  }
}

void RemoteLock::stop_watching() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  wake_.notify_all();
  if (watcher_.joinable()) watcher_.join();
}

Status RemoteLock::confirm() {
  if (!held_) return std::nullopt;
  const Outcome<bool> holds = with_retries(retries_, [&] { return client_->holds_lock(); });
  if (holds.failure || holds.value) return holds.failure;
  lost_ = true;
  stop_watching();
  const Outcome<LockAttempt> again = with_retries(retries_, [&] { return client_->lock(info_); });
  if (again.failure || again.value.acquired) return again.failure;
  return Failure{Failure::Kind::Conflict, "another run holds the lock"};
}

void RemoteLock::release() {
  Diagnostics ignored;
  release_or_report(ignored);
}

bool RemoteLock::release_or_report(Diagnostics& diags) {
  if (!std::exchange(held_, false)) return true;
  stop_watching();
  if (const std::string id = client_->id_of_kept_lock(); is_outdated_ && !id.empty()) {
    diags.emit({}, diag::StateUnlockFailed, "the lock stays, so that no run starts from the outdated state")
        .help(info_.operation == "migration"
                  ? "the source is still in use; remove the lock on the server, and repeat the command"
                  : fmt::format(
                        "once the server accepts states again, run `pravoc force-unlock {}`, and at once store the "
                        "state from this directory",
                        runtime::shell_word(id)));
    return false;
  }
  const Status failure = with_retries(retries_, [&] { return client_->unlock(); });
  if (!failure) return true;
  diags.emit({}, diag::StateUnlockFailed, failure->what)
      .help("the next run shows the id of a lock that is left; pass it to `pravoc force-unlock`");
  return false;
}

std::optional<LockInfo> RemoteLock::holder() const {
  if (is_held() || !client_->has_lock()) return std::nullopt;
  const auto found = with_retries(retries_, [&] { return client_->holder(); });
  // In doubt, somebody holds it.
  return found.failure ? LockInfo() : found.value;
}

bool RemoteLock::force_unlock(const std::string& id, Diagnostics& diags) {
  Status failure = Failure{Failure::Kind::Permanent, "this backend configuration has no lock"};
  bool uncertain = false;
  if (client_->has_lock())
    failure = with_retries(retries_, [&] {
      Status one = client_->force_unlock(id);
      uncertain |= one && one->kind == Failure::Kind::Transient;
      return one;
    });
  // The attempt whose reply was lost has removed it.
  if (!failure || (uncertain && failure->kind == Failure::Kind::Conflict && !holder())) return true;
  diags.emit({}, diag::CannotUnlock, client_->name(), runtime::visible_line(failure->what));
  return false;
}

}  // namespace pravo::remote
