// The lock of a state in Consul: a key that a session holds. The id of the lock is that of the session.
#pragma once

#include <condition_variable>
#include <expected>
#include <mutex>
#include <string>
#include <thread>

#include "runtime/backend/consul/api.h"
#include "runtime/backend/remote/client.h"

namespace pravo::remote::consul {

// Any thread may use it. The methods are those of Client.
class SessionLock {
 public:
  // `folder` is `path` with one slash at its end.
  SessionLock(Api& api, std::string path, const std::string& folder)
      : api_(api), path_(std::move(path)), key_(folder + ".lock"), info_key_(folder + ".lockinfo") {}
  ~SessionLock() { stop_renewing(); }
  SessionLock(const SessionLock&) = delete;
  SessionLock& operator=(const SessionLock&) = delete;

  std::expected<LockAttempt, Failure> lock(LockInfo info);
  std::expected<bool, Failure> holds_lock();
  Status unlock();
  std::expected<std::optional<LockInfo>, Failure> holder();
  Status force_unlock(const std::string& id);

  // The start of a transaction that has effect only under the lock. Empty if no lock was taken.
  std::vector<Operation> guard();

 private:
  Status open_session();
  void close_session();
  void stop_renewing();
  std::expected<LockAttempt, Failure> acquire();
  Status remove_keys(const std::string& session);

  Api& api_;
  const std::string path_;
  const std::string key_;
  const std::string info_key_;

  std::mutex mutex_;  // guards the next three
  std::string session_;
  std::string locked_session_;  // that last got the lock, until unlock()
  std::thread renewer_;

  std::mutex stop_mutex_;
  std::condition_variable wake_;
  bool stopping_ = false;
};

}  // namespace pravo::remote::consul
