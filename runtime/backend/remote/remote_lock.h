// The lock on a remote state, and the leases of its runs. While it is held, a thread checks that nobody has broken it.
#pragma once

#include <atomic>
#include <condition_variable>
#include <expected>
#include <map>
#include <memory>
#include <mutex>
#include <thread>

#include "runtime/backend/remote/client.h"
#include "runtime/backend/remote/lease.h"

namespace pravo::remote {

// It owns the backend and the client, since a lock outlives its store.
class RemoteLock final : public runtime::StateLock {
 public:
  RemoteLock(std::shared_ptr<Backend> backend, const std::string& workspace, std::shared_ptr<Outage> outage,
             std::chrono::seconds lease_duration)
      : backend_(std::move(backend)),
        client_(backend_->open(workspace)),
        retries_(backend_->retry_policy()),
        lease_duration_(lease_duration) {
    retries_.outage = std::move(outage);
  }
  ~RemoteLock() override { release(); }
  RemoteLock(const RemoteLock&) = delete;
  RemoteLock& operator=(const RemoteLock&) = delete;

  Client& client() const { return *client_; }
  const RetryPolicy& retries() const { return retries_; }

  Attempt try_acquire(const LockInfo& info) override;
  void release() override;
  bool release_or_report(Diagnostics& diags) override;
  std::optional<LockInfo> holder() const override;
  bool is_lost() const override { return lost_ || has_lapsed(); }
  bool has_lapsed() const override { return lease_ && lease_->has_lapsed(); }
  runtime::Standing standing() const override;
  void settle_takeover() override { is_takeover_settled_ = true; }
  void read_back() override {
    if (held_) ask_store();
  }
  bool force_unlock(const std::string& id, Diagnostics& diags) override;

  bool is_held() const { return held_ && !lost_; }
  // Whether the stored state lacks changes of this run.
  void set_outdated(bool is_outdated) { is_outdated_ = is_outdated; }
  // Another run has the lock or has written the state, so the journal of this one stays.
  void set_superseded() { is_superseded_ = true; }
  // Before a write. A lock that was broken is taken again if it is free. A Conflict: another run has it.
  Status confirm();

  // The lease for a journal that `run` stores remotely. It is that of the lock, or a new one.
  const LeaseName& lease_for_journal(LockInfo run);
  // For a run that cannot write beside the state. Its lock then stays after a kill, since its journal is out of reach.
  void forgo_lease();
  // Whether that run has no lease to wait for: it is this one, or it had a lasting lock that this backend has too.
  bool is_settled_by_lock(const LeaseName& lease) const;
  // One look. The first one that finds no sign of life tells the user of the wait.
  LeaseWatch::Verdict poll(const LeaseName& lease, LockInfo& run);

 private:
  Attempt request(const LockInfo& info, const LockInfo* former);
  void begin_lease(LeaseName name, LockInfo run, Moment begun);
  bool restore_dead_lock();
  bool end_lease(const std::string& id, const LeaseName* with_open_creates = nullptr);
  std::expected<bool, Failure> holds_lock();
  void ask_store();
  void watch();
  void stop_watching();

  const std::shared_ptr<Backend> backend_;
  const std::unique_ptr<Client> client_;
  RetryPolicy retries_;
  const std::chrono::seconds lease_duration_;
  std::mutex description_mutex_;  // while `info_` and its stored text may differ
  LockInfo info_;
  std::unique_ptr<Lease> lease_;
  std::map<std::string, LeaseWatch> watches_;  // by id
  bool held_ = false;                          // as far as this run knew when it took it
  bool is_outdated_ = false;
  bool is_superseded_ = false;
  std::optional<LockInfo> taken_over_;  // the lock of a killed run that has left work to recover
  bool is_takeover_settled_ = false;
  std::atomic<bool> lost_ = false;
  std::mutex mutex_;
  std::condition_variable wake_;
  bool stopping_ = false;
  std::thread watcher_;
};

}  // namespace pravo::remote
