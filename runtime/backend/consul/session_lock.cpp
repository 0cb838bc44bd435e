#include "runtime/backend/consul/session_lock.h"

#include <chrono>
#include <utility>

#include <fmt/format.h>

#include "runtime/backend/lock_info.h"

namespace pravo::remote::consul {

Status SessionLock::open_session() {
  stop_renewing();
  // After a lost reply, the earlier session may hold the lock.
  if (!session_.empty()) {
    const std::expected<bool, Failure> alive = api_.renew_session(session_);
    if (!alive) return alive.error();
    if (!*alive) session_.clear();
  }
  if (session_.empty()) {
    std::expected<std::string, Failure> created = api_.create_session();
    if (!created) return created.error();
    session_ = std::move(*created);
  }
  stopping_ = false;
  renewer_ = std::thread([this, session = session_] {
    constexpr auto kUsual = std::chrono::seconds(5), kAfterFailure = std::chrono::seconds(1);
    std::unique_lock lock(stop_mutex_);
    for (auto pause = kUsual; !wake_.wait_for(lock, pause, [this] { return stopping_; });) {
      lock.unlock();
      const std::expected<bool, Failure> alive = api_.renew_session(session);
      if (alive && !*alive) return;
      pause = !alive ? kAfterFailure : kUsual;
      lock.lock();
    }
  });
  return std::nullopt;
}

void SessionLock::stop_renewing() {
  {
    const std::lock_guard lock(stop_mutex_);
    stopping_ = true;
  }
  wake_.notify_all();
  if (renewer_.joinable()) renewer_.join();
}

// If the request fails, the session expires.
void SessionLock::close_session() {
  stop_renewing();
  api_.destroy_session(std::exchange(session_, {}));
}

std::expected<LockAttempt, Failure> SessionLock::acquire() {
  // Consul's client library takes a key with other flags for one that is no lock.
  const std::string query = "flags=3304740253564472344&acquire=" + escape_component(session_);
  // When a session ends, Consul keeps its locks from everybody for the lock delay.
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(8);
  while (true) {
    const std::expected<bool, Failure> acquired = api_.put(key_, {}, query);
    if (!acquired) return std::unexpected(acquired.error());
    if (*acquired) return LockAttempt{true, {}};
    const std::expected<std::optional<LockInfo>, Failure> other = holder();
    if (!other) return std::unexpected(other.error());
    if (*other || std::chrono::steady_clock::now() > deadline) return LockAttempt{false, other->value_or(LockInfo())};
    std::this_thread::sleep_for(std::chrono::milliseconds(250));
  }
}

std::expected<LockAttempt, Failure> SessionLock::lock(LockInfo info) {
  const std::lock_guard guard(mutex_);
  if (const Status failure = open_session()) return std::unexpected(*failure);
  std::expected<LockAttempt, Failure> attempt = acquire();
  if (attempt && attempt->acquired) {
    info.id = session_;
    if (const auto described = api_.put(info_key_, runtime::format_lock_info(info, path_)); !described)
      attempt = std::unexpected(described.error());
  }
  if (attempt && attempt->acquired) {
    locked_session_ = session_;
  } else if (attempt || attempt.error().kind != Failure::Kind::Transient) {
    close_session();
  }
  return attempt;
}

std::vector<Operation> SessionLock::guard() {
  const std::lock_guard guard(mutex_);
  if (locked_session_.empty()) return {};
  return {{"check-session", key_, {}, 0, locked_session_}};
}

std::expected<bool, Failure> SessionLock::holds_lock() {
  const std::expected<std::optional<Entry>, Failure> entry = api_.get(key_);
  if (!entry) return std::unexpected(entry.error());
  const std::lock_guard guard(mutex_);
  return *entry && !session_.empty() && (*entry)->session == session_;
}

// Deleting the key before the session ends spares the next run the lock delay.
Status SessionLock::remove_keys(const std::string& session) {
  return status_of(api_.transact({{"check-session", key_, {}, 0, session}, {"delete", info_key_}, {"delete", key_}},
                                 "release the lock in Consul"));
}

Status SessionLock::unlock() {
  const std::lock_guard guard(mutex_);
  locked_session_.clear();
  if (session_.empty()) return std::nullopt;
  stop_renewing();
  if (Status failure = remove_keys(session_); failure && failure->kind != Failure::Kind::Conflict) return failure;
  close_session();
  return std::nullopt;
}

std::expected<std::optional<LockInfo>, Failure> SessionLock::holder() {
  const std::expected<std::optional<Entry>, Failure> entry = api_.get(key_);
  if (!entry) return std::unexpected(entry.error());
  const std::string session = entry->value_or(Entry()).session;
  if (session.empty()) return std::optional<LockInfo>();
  const LockInfo info = runtime::parse_lock_info(api_.get(info_key_).value_or(std::nullopt).value_or(Entry()).value);
  // It may still describe an earlier holder.
  return std::optional(info.id == session ? info : LockInfo{session, "", "", ""});
}

Status SessionLock::force_unlock(const std::string& id) {
  const std::expected<std::optional<LockInfo>, Failure> found = holder();
  if (!found) return found.error();
  if (!*found) return Failure{Failure::Kind::Conflict, "the state is not locked"};
  if ((*found)->id != id) return Failure{Failure::Kind::Conflict, fmt::format("the lock has the id {}", (*found)->id)};
  Status failure = remove_keys(id);
  if (!failure) api_.destroy_session(id);
  return failure;
}

}  // namespace pravo::remote::consul
