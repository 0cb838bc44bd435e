#include "runtime/backend/remote/remote_lock.h"

#include <algorithm>
#include <cerrno>
#include <utility>

#include <fmt/format.h>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/remote.h"
#include "runtime/backend/remote/journal_segments.h"
#include "runtime/support/visible.h"

namespace pravo::remote {

runtime::StateLock::Attempt RemoteLock::try_acquire(const LockInfo& info) {
  if (!client_->has_lock()) return {true, {}, {}};
  Attempt attempt = request(info, nullptr);
  const std::optional<LeaseName> lease = LeaseName::parse(attempt.other.lease);
  if (!lease || client_->side_store() == nullptr) return attempt;
  const LeaseWatch::Verdict verdict = poll(*lease, attempt.other);
  attempt.may_be_ending = verdict == LeaseWatch::Verdict::Silent;
  if (verdict != LeaseWatch::Verdict::Ended) return attempt;
  Attempt takeover = request(info, &attempt.other);
  // Another contender may have been faster.
  takeover.may_be_ending = takeover.other.lease != attempt.other.lease;
  if (!takeover.acquired) return takeover;
  // A marked lease is that of a lock which an earlier successor has put back.
  if (end_lease(lease->id, watches_.at(lease->id).is_marked() ? &*lease : nullptr)) taken_over_ = attempt.other;
  takeover.other = std::move(attempt.other);
  return takeover;
}

runtime::StateLock::Attempt RemoteLock::request(const LockInfo& info, const LockInfo* former) {
  const Moment begun = Moment::now();
  LeaseName lease{info.id, lease_duration_, client_->lasting_locks()};
  info_ = info;
  if (client_->side_store() != nullptr && client_->describes_holder()) info_.lease = lease.text();
  bool uncertain = false;
  const std::expected<LockAttempt, Failure> attempt = with_retries(retries_, [&] {
    std::expected<LockAttempt, Failure> one =
        former == nullptr ? client_->lock(info_) : client_->lock_over(*former, info_);
    uncertain |= !one && one.error().kind == Failure::Kind::Transient;
    return one;
  });
  if (!attempt) {
    // A request whose reply was lost may have taken it.
    const bool may_be_left = uncertain && client_->unlock().has_value();
    return {false,
            {},
            {attempt.error().kind == Failure::Kind::Transient ? EAGAIN : EIO,
             attempt.error().what + (may_be_left ? fmt::format("; a lock with the id {} may be left", info.id) : "")}};
  }
  if (!attempt->acquired) return {false, attempt->holder, {}};
  held_ = true;
  lost_ = stopping_ = false;
  watcher_ = std::thread([this] { watch(); });
  if (!info_.lease.empty()) begin_lease(std::move(lease), info_, begun);
  return {true, {}, {}};
}

void RemoteLock::begin_lease(LeaseName name, LockInfo run, Moment begun) {
  // The lease's thread may call forgo_lease().
  const std::lock_guard guard(description_mutex_);
  lease_ = std::make_unique<Lease>(*client_->side_store(), std::move(name), std::move(run), begun,
                                   [this] { forgo_lease(); });
}

const LeaseName& RemoteLock::lease_for_journal(LockInfo run) {
  if (LeaseName name{run.id, lease_duration_}; !lease_) begin_lease(std::move(name), std::move(run), Moment::now());
  return lease_->name();
}

void RemoteLock::forgo_lease() {
  const std::lock_guard guard(description_mutex_);
  if (!lease_) return;
  if (held_ && !info_.lease.empty() && !lease_->name().locks.empty()) {
    LockInfo plain = info_;
    plain.lease.clear();
    if (!with_retries(retries_, [&] { return client_->holds_lock(); }).value_or(false) ||
        !with_retries(retries_, [&] { return client_->lock_over(info_, plain); }).value_or({}).acquired)
      return;
    info_ = std::move(plain);
  }
  lease_->cancel();
}

bool RemoteLock::is_settled_by_lock(const LeaseName& lease) const {
  const std::vector<std::string> locks = client_->lasting_locks();
  return (lease_ && lease_->name().id == lease.id) || std::ranges::find_first_of(locks, lease.locks) != locks.end();
}

LeaseWatch::Verdict RemoteLock::poll(const LeaseName& lease, LockInfo& run) {
  LeaseWatch& watch = watches_.try_emplace(lease.id, lease).first->second;
  const LeaseWatch::Verdict verdict = watch.poll(*client_->side_store());
  run.renewed = watch.run().renewed.empty() ? run.created : watch.run().renewed;
  if (run.job.empty()) run.job = watch.run().job;
  if (const auto& notice = retries_.outage->notice;
      notice && verdict == LeaseWatch::Verdict::Silent && watch.should_tell())
    notice(runtime::visible_line(fmt::format("waiting up to {} s for a sign of life from the run of {} (id {})",
                                             lease.duration.count(), run.who, run.id)));
  return verdict;
}

runtime::Standing RemoteLock::standing() const {
  if (!has_lapsed()) return runtime::Standing::Secure;
  return lost_ ? runtime::Standing::Lost : lease_->standing(retries_.outage->timeout);
}

// Returns whether that run has left a journal, or, given its lease `with_open_creates`, unconfirmed creates. Then the
// lease is marked as ended, so that the next run need not wait. Otherwise it is removed.
bool RemoteLock::end_lease(const std::string& id, const LeaseName* with_open_creates) {
  SideStore* store = client_->side_store();
  if (store == nullptr) return false;
  const std::vector<std::string> names = with_retries(retries_, [&] { return store->list(); }).value_or({});
  for (const auto& [run, segments] : find_segments(names))
    if (const std::optional<LeaseName> lease = lease_of_run(run); lease && lease->id == id)
      return !with_retries(retries_, [&] { return mark_as_ended(*store, *lease); });
  if (with_open_creates != nullptr && std::ranges::contains(names, kUnconfirmedObject))
    return !with_retries(retries_, [&] { return mark_as_ended(*store, *with_open_creates); });
  for (const std::string& name : names)
    if (name.starts_with("lease-" + id + '-')) store->remove({&name, 1});
  return false;
}

std::expected<bool, Failure> RemoteLock::holds_lock() {
  const std::lock_guard guard(description_mutex_);
  return client_->holds_lock();
}

void RemoteLock::ask_store() {
  // No answer is no evidence: the next write asks again.
  const std::expected<bool, Failure> holds = holds_lock();
  if (holds && !*holds) lost_ = true;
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
  const std::expected<bool, Failure> holds = with_retries(retries_, [&] { return holds_lock(); });
  if (!holds || *holds) return status_of(holds);
  lost_ = true;
  stop_watching();
  const std::lock_guard guard(description_mutex_);
  const std::expected<LockAttempt, Failure> again = with_retries(retries_, [&] { return client_->lock(info_); });
  if (!again || again->acquired) return status_of(again);
  return Failure{Failure::Kind::Conflict, "another run holds the lock"};
}

// Terraform reads neither a journal nor the list of unconfirmed creates, and would create their objects again.
bool RemoteLock::restore_dead_lock() {
  std::optional<LockInfo> dead = std::exchange(taken_over_, std::nullopt);
  const std::optional<LeaseName> lease = dead ? LeaseName::parse(dead->lease) : std::nullopt;
  if (!lease || info_.lease.empty()) return false;
  const bool keeps_out = !is_takeover_settled_ && !client_->lasting_locks().empty();
  if (!end_lease(lease->id, keeps_out ? &*lease : nullptr) || !keeps_out) return false;
  dead->id = lease->id;
  dead->renewed.clear();
  if (!with_retries(retries_, [&] { return client_->lock_over(info_, *dead); }).value_or({}).acquired) return false;
  if (const auto& notice = retries_.outage->notice)
    notice("the lock of the killed run stays, to keep Terraform out until `pravoc apply` has recovered its work");
  return true;
}

void RemoteLock::release() {
  Diagnostics ignored;
  release_or_report(ignored);
}

bool RemoteLock::release_or_report(Diagnostics& diags) {
  if (lease_) {
    lease_->stop();
    const std::string id = lease_->name().id;
    lease_.reset();
    if (is_superseded_) end_lease(id);
  }
  if (!std::exchange(held_, false)) return true;
  stop_watching();
  if (restore_dead_lock()) return true;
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
  return found.value_or(LockInfo());
}

bool RemoteLock::force_unlock(const std::string& id, Diagnostics& diags) {
  Status failure = Failure{Failure::Kind::Permanent, "this backend configuration has no lock"};
  bool uncertain = false;
  const std::optional<LockInfo> before = client_->side_store() == nullptr ? std::nullopt : holder();
  if (client_->has_lock())
    failure = with_retries(retries_, [&] {
      Status one = client_->force_unlock(id);
      uncertain |= one && one->kind == Failure::Kind::Transient;
      return one;
    });
  // The attempt whose reply was lost has removed it.
  if (!failure || (uncertain && failure->kind == Failure::Kind::Conflict && !holder())) {
    if (const std::optional<LeaseName> lease = LeaseName::parse(before.value_or(LockInfo()).lease))
      end_lease(lease->id);
    return true;
  }
  // Its lock has ended, or it had none, but its journal is still there.
  if ((failure->kind == Failure::Kind::Conflict || !client_->has_lock()) && end_lease(id)) return true;
  diags.emit({}, diag::CannotUnlock, client_->name(), runtime::visible_line(failure->what));
  return false;
}

}  // namespace pravo::remote
