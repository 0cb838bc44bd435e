// The lock on a remote state. While it is held, a thread checks that nobody has broken it.
#pragma once

#include <atomic>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <thread>

#include "runtime/backend/remote/client.h"

namespace pravo::remote {

// It owns the backend and the client, since a lock outlives its store.
class RemoteLock final : public runtime::StateLock {
 public:
  RemoteLock(std::shared_ptr<Backend> backend, const std::string& workspace, std::shared_ptr<Outage> outage)
      : backend_(std::move(backend)), client_(backend_->open(workspace)), retries_(backend_->retry_policy()) {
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
  bool is_lost() const override { return lost_; }
  void read_back() override {
    if (held_) ask_store();
  }
  bool force_unlock(const std::string& id, Diagnostics& diags) override;

  bool is_held() const { return held_ && !lost_; }
  // Whether the stored state lacks changes of this run.
  void set_outdated(bool is_outdated) { is_outdated_ = is_outdated; }
  // Before a write. A lock that was broken is taken again if it is free. A Conflict: another run has it.
  Status confirm();

 private:
  void ask_store();
  void watch();
  void stop_watching();

  const std::shared_ptr<Backend> backend_;
  const std::unique_ptr<Client> client_;
  RetryPolicy retries_;
  LockInfo info_;
  bool held_ = false;  // as far as this run knew when it took it
  bool is_outdated_ = false;
  std::atomic<bool> lost_ = false;
  std::mutex mutex_;
  std::condition_variable wake_;
  bool stopping_ = false;
  std::thread watcher_;
};

}  // namespace pravo::remote
