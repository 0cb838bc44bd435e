// The lock of a state: an object beside it, an item in DynamoDB, or both.
#pragma once

#include <atomic>
#include <expected>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "runtime/backend/remote/client.h"
#include "runtime/backend/s3/bucket.h"
#include "runtime/backend/s3/table.h"

namespace pravo::remote::s3 {

// One place that holds a lock info.
class LockPlace {
 public:
  virtual ~LockPlace() = default;
  // A Conflict if it is taken.
  virtual Status create(const std::string& info) = 0;
  virtual std::expected<std::optional<Object>, Failure> read() = 0;
  // A Conflict unless it still holds what read() gave. Another run's lock is replaced only in one atomic step.
  virtual Status replace(const Object& seen, const std::string& info, bool is_own) = 0;
  // Removes what read() gave, but not a newer lock.
  virtual Status remove(const Object& seen) = 0;
  // Removes the lock only if it holds `info`.
  virtual Status release(const std::string& info) = 0;
};

std::unique_ptr<LockPlace> lock_object(Bucket& bucket, std::string key, aws::Fields headers);
std::unique_ptr<LockPlace> lock_item(Item item);

// The methods are those of Client.
class Locks {
 public:
  // The places are taken in this order. `path` names the state in the lock info.
  Locks(std::vector<std::unique_ptr<LockPlace>> places, std::string path)
      : places_(std::move(places)), path_(std::move(path)) {}

  bool exist() const { return !places_.empty(); }
  // As far as is known without a request.
  bool is_held() const { return held_; }

  std::expected<LockAttempt, Failure> lock(const LockInfo& info, const LockInfo& former = {});
  std::expected<bool, Failure> holds_lock();
  Status unlock();
  std::expected<std::optional<LockInfo>, Failure> holder();
  Status force_unlock(const std::string& id);

 private:
  std::string own_info();
  std::expected<std::vector<std::optional<Object>>, Failure> read_all();
  Status release_first(size_t count);

  const std::vector<std::unique_ptr<LockPlace>> places_;
  const std::string path_;
  std::atomic<bool> held_{false};
  std::mutex mutex_;
  std::string info_;  // of the last call of lock()
};

}  // namespace pravo::remote::s3
