// What a remote backend implements. Each method makes one attempt; remote_state.h adds retries, reading back, the watch
// on the lock and the journal. Methods may be called from several threads at once.
#pragma once

#include <expected>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/backend/backend.h"
#include "runtime/backend/remote/side_store.h"
#include "runtime/net/retry.h"
#include "runtime/support/settings.h"

namespace pravo::remote {

using runtime::LockInfo;

struct Stored {
  // Nothing only if the store has said that this state does not exist. A missing bucket or table, a denied request and
  // a truncated body are failures.
  std::optional<std::string> data;
  std::string version;  // whatever put() needs to detect a change; may be empty
};

struct LockAttempt {
  bool acquired = false;
  LockInfo holder;  // if not acquired, as far as the store tells
};

// The state of one workspace.
class Client {
 public:
  virtual ~Client() = default;
  // For messages: "s3://bucket/key". It differs between states and holds no credential.
  virtual std::string name() const = 0;

  virtual std::expected<Stored, Failure> get() = 0;
  // Replaces the state on condition that it is still `base`, which get() or an earlier put() gave; otherwise a
  // Conflict. Returns the new version.
  virtual std::expected<std::string, Failure> put(std::string_view data, const Stored& base) = 0;
  // What has to follow a successful put(), such as the digest in DynamoDB.
  virtual Status finish_put(std::string_view /*data*/) { return std::nullopt; }
  virtual Status remove() = 0;

  // False if the settings provide no lock; then the methods below are not called.
  virtual bool has_lock() const = 0;
  // After a transient failure it is called again with the same `info`, and must then recognise its own lock.
  virtual std::expected<LockAttempt, Failure> lock(const LockInfo& info) = 0;
  // Whether the lock that this client took is still its own. True if the store cannot tell.
  virtual std::expected<bool, Failure> holds_lock() = 0;
  // Releases the lock only if it is this client's, also one that lock() may have taken before a failure.
  virtual Status unlock() = 0;
  // Nothing if it is free, or if the store cannot tell.
  virtual std::expected<std::optional<LockInfo>, Failure> holder() = 0;
  // A Conflict, which says why, if the state is not locked or the lock has another id.
  virtual Status force_unlock(const std::string& id) = 0;

  // A word for each of its locks that stays until it is removed. One that ends with a session proves nobody's death.
  virtual std::vector<std::string> lasting_locks() const { return {}; }
  // Whether holder() gives back what lock() was given.
  virtual bool describes_holder() const { return true; }
  // As lock(), but a lasting lock with the lease of `former` is replaced, on condition that it is still that one. With
  // equal ids it is this client's own.
  virtual std::expected<LockAttempt, Failure> lock_over(const LockInfo& /*former*/, const LockInfo& info) {
    return lock(info);
  }

  // The id of a lock that stays after a run could not store its state. Empty if it is released even then.
  virtual std::string id_of_kept_lock() const { return {}; }

  // Null if the backend cannot hold a journal.
  virtual SideStore* side_store() { return nullptr; }
};

// All workspaces of a backend configuration.
class Backend {
 public:
  virtual ~Backend() = default;
  // Empty if there can be several.
  virtual std::string only_workspace() const { return {}; }
  bool has_workspaces() const { return only_workspace().empty(); }
  virtual bool has_default() const { return true; }
  // Those with a state, in any order. `default` may be left out.
  virtual std::expected<std::vector<std::string>, Failure> workspaces() = 0;
  // Makes no request. The backend outlives the client.
  virtual std::unique_ptr<Client> open(const std::string& workspace) = 0;
  virtual RetryPolicy retry_policy() const { return {}; }
};

}  // namespace pravo::remote
