#include "runtime/backend/pg/advisory_lock.h"

#include <chrono>
#include <thread>

#include <fmt/format.h>

#include "runtime/state/state.h"
#include "runtime/support/digest.h"

namespace pravo::remote::pg {

namespace {

// Negative, so that it is no row's id.
std::string hashed_key(std::string_view text) {
  uint64_t bits = 0;
  for (const char byte : runtime::sha256(text).substr(0, 7)) bits = bits << 8 | static_cast<unsigned char>(byte);
  return fmt::format("-{}", bits | uint64_t{1} << 56);
}

// Minus the 32-bit FNV-1.
std::string opentofu_key(std::string_view text) {
  uint32_t hash = 2166136261U;
  for (const char byte : text) hash = (hash * 16777619U) ^ static_cast<unsigned char>(byte);
  return fmt::format("-{}", hash);
}

constexpr std::string_view kLocksOfOthers = R"(
    (SELECT pid, mode, classid::bigint << 32 | objid::bigint AS key FROM pg_locks
     WHERE locktype = 'advisory' AND objsubid = 1 AND granted AND pid <> pg_backend_pid()
       AND database = (SELECT oid FROM pg_database WHERE datname = current_database())) locks)";

constexpr const char* kUnlockAll = "SELECT pg_advisory_unlock_all()::text";

}  // namespace

AdvisoryLock::AdvisoryLock(Connection& connection, const Tables& tables, std::string workspace)
    : connection_(connection),
      tables_(tables),
      workspace_(std::move(workspace)),
      workspace_key_(hashed_key(tables.schema + '\0' + tables.table + '\0' + workspace_)),
      opentofu_key_(opentofu_key(tables.schema + '\0' + tables.table)),
      marker_key_(hashed_key(runtime::new_uuid())) {}

// With the keepalives, the server frees the lock of a machine that has vanished after a minute, not after hours.
Statement AdvisoryLock::attempt() const {
  return {fmt::format(R"(
      SELECT CASE
          WHEN NOT pg_try_advisory_lock($2::bigint) THEN 'old session'
          WHEN NOT pg_try_advisory_lock($3::bigint) THEN 'taken'
          WHEN NOT (pg_try_advisory_xact_lock_shared(-1) AND pg_try_advisory_xact_lock_shared($4::bigint)) THEN 'taken'
          WHEN id IS NOT NULL THEN CASE WHEN pg_try_advisory_lock(id) THEN 'row' ELSE 'taken' END
          WHEN pg_try_advisory_lock_shared(-1) AND pg_try_advisory_lock_shared($4::bigint) THEN 'no row'
          ELSE 'taken' END,
        set_config('tcp_keepalives_idle', '30', false), set_config('tcp_keepalives_interval', '10', false),
        set_config('tcp_keepalives_count', '3', false)
      FROM (SELECT (SELECT id FROM {} WHERE name = $1) AS id) found)",
                      tables_.states()),
          {workspace_, marker_key_, workspace_key_, opentofu_key_}};
}

// The server may not have noticed that a connection has failed. There is a row for each such session.
Statement AdvisoryLock::end_old_sessions() const {
  return {fmt::format("SELECT pg_terminate_backend(pid)::text FROM {} WHERE key = $1::bigint", kLocksOfOthers),
          {marker_key_}};
}

// Repeats an attempt whose answer is not final.
Reply AdvisoryLock::settle(Reply reply) {
  if (reply.lacks_table()) {
    reply = tables_.create_states(connection_);
    if (!reply.failure) reply = connection_.run(attempt());
  }
  constexpr int kMostWaits = 20;
  for (int waits = 0; !reply.failure && reply.first() == "old session"; ++waits) {
    if (waits == kMostWaits) return {{}, Failure{Failure::Kind::Transient, "an earlier session does not end"}, {}};
    reply = connection_.run(end_old_sessions());
    std::this_thread::sleep_for(std::chrono::milliseconds(10 * (waits + 1)));
    if (!reply.failure) reply = connection_.run(attempt());
  }
  // A peer may have added and locked the row after the statement took its snapshot. From now on none can.
  if (!reply.failure && reply.first() == "no row") reply = connection_.run(attempt());
  return reply;
}

std::expected<LockAttempt, Failure> AdvisoryLock::take(std::vector<Statement> queries, std::vector<Reply>& replies) {
  may_be_held_ = true;
  session_ = 0;
  queries.insert(queries.begin(), attempt());
  std::vector<Reply> all = connection_.run_all(queries);
  if (!all.front().failure && all.front().first() == "row")
    replies.assign(std::make_move_iterator(all.begin() + 1), std::make_move_iterator(all.end()));
  const Reply reply = settle(all.front());
  if (reply.failure) {
    connection_.close();  // it may hold some of the keys
    return std::unexpected(*reply.failure);
  }
  if (reply.first() == "row" || reply.first() == "no row") {
    session_ = connection_.session();
    return LockAttempt{true, {}};
  }
  if (const Reply freed = connection_.run({kUnlockAll}); freed.failure) {
    connection_.close();
    return std::unexpected(*freed.failure);
  }
  may_be_held_ = false;
  return LockAttempt{false, holder().value_or(std::nullopt).value_or(LockInfo())};
}

Status AdvisoryLock::release() {
  if (!may_be_held_) return std::nullopt;
  const Reply reply = connection_.run(is_held() ? Statement{kUnlockAll} : end_old_sessions());
  session_ = 0;
  may_be_held_ = reply.failure.has_value();
  if (may_be_held_) connection_.close();
  return reply.failure;
}

std::expected<std::optional<LockInfo>, Failure> AdvisoryLock::holder() {
  // Of another role's session, only the name of the role and of the program are visible.
  const Reply reply = tables_.read(connection_, {fmt::format(R"(
      SELECT format('%s (%sprocess %s of the server)', concat_ws('@', usename, host(client_addr)),
                    nullif(application_name, '') || ', ', pid),
             to_char(backend_start AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"')
      FROM {} LEFT JOIN pg_stat_activity USING (pid)
      WHERE mode = 'ExclusiveLock' AND key IN ((SELECT id FROM {} WHERE name = $1), $2::bigint, $3::bigint, -1)
      ORDER BY key DESC LIMIT 1)",
                                                             kLocksOfOthers, tables_.states()),
                                                 {workspace_, workspace_key_, opentofu_key_}});
  if (reply.failure) return std::unexpected(*reply.failure);
  if (reply.rows.empty()) return std::optional<LockInfo>();
  return std::optional(LockInfo{"", "", reply.rows[0].at(0), reply.rows[0].at(1)});
}

}  // namespace pravo::remote::pg
