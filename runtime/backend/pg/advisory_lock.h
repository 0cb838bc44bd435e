// The lock of one workspace: advisory locks of a session, which exclude Terraform, OpenTofu and pravoc.
//
// The peers lock the id of the row. Without a row they hold a creation key instead: -1 for Terraform, a hash of the
// table's name for OpenTofu. They refuse to lock any state while that key is taken. pravoc holds both creation keys in
// shared mode, and a key of the workspace's own, so that its runs on different states do not exclude each other.
#pragma once

#include <expected>
#include <string>
#include <vector>

#include "runtime/backend/pg/tables.h"
#include "runtime/backend/remote/client.h"

namespace pravo::remote::pg {

// For one thread at a time, and always with the same connection.
class AdvisoryLock {
 public:
  AdvisoryLock(Connection& connection, const Tables& tables, std::string workspace);

  // As far as is known without asking: the session that took it has not failed.
  bool is_held() const { return session_ != 0 && session_ == connection_.session(); }
  // Whether a session of this object may hold keys, be it one that this side has given up.
  bool may_be_held() const { return may_be_held_; }

  // `queries` run under the lock in the same round trip. `replies` gets their results, or stays empty.
  std::expected<LockAttempt, Failure> take(std::vector<Statement> queries, std::vector<Reply>& replies);
  Status release();
  std::expected<std::optional<LockInfo>, Failure> holder();

 private:
  Statement attempt() const;
  Statement end_old_sessions() const;
  Reply settle(Reply reply);

  Connection& connection_;
  const Tables& tables_;
  const std::string workspace_;
  const std::string workspace_key_;
  const std::string opentofu_key_;
  const std::string marker_key_;  // random; it identifies the sessions of this object
  uint64_t session_ = 0;
  bool may_be_held_ = false;
};

}  // namespace pravo::remote::pg
