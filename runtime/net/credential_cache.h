// Keeps a credential until shortly before it expires.
#pragma once

#include <algorithm>
#include <ctime>
#include <expected>
#include <functional>
#include <limits>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "ir/base/environment.h"
#include "runtime/support/activity.h"
#include "runtime/support/digest.h"
#include "runtime/support/log.h"
#include "runtime/support/outcome.h"

namespace pravo::remote {

inline void log_credentials(std::string_view cloud, std::string_view source) {
  write_log(runtime::LogLevel::Info,
            std::string(cloud).append(" credentials come from ").append(runtime::loggable_setting(source)));
}

// A Credential has `expires`, in seconds since 1970. Any thread may use the cache.
template <class Credential>
class CredentialCache {
 public:
  explicit CredentialCache(std::function<int64_t()> clock = [] { return std::time(nullptr); })
      : clock_(std::move(clock)) {}

  // The cache of one link of a chain, which all roots of the process share. `identity` has all that decides the result,
  // besides the environment variables.
  static CredentialCache& shared(const Environment& environment, std::string_view identity) {
    runtime::Sha256 key;
    for (const std::string_view entry : environment.entries()) key.add({entry.data(), entry.size() + 1});
    key.add(identity);
    const std::lock_guard lock(registry().mutex);
    return registry().caches[key.finish()];
  }

  // As reject(), in whichever shared cache has it.
  static void reject_shared(const Credential& used) {
    std::unique_lock lock(registry().mutex);
    std::vector<CredentialCache*> all;
    all.reserve(registry().caches.size());
    for (auto& [key, cache] : registry().caches) all.push_back(&cache);
    lock.unlock();
    for (CredentialCache* cache : all) cache->reject(used);
  }

  std::expected<Credential, Failure> get(llvm::function_ref<std::expected<Credential, Failure>()> fetch) {
    constexpr int64_t kMargin = 300;
    constexpr int64_t kPauseAfterFailure = 10;
    const std::lock_guard one_fetch(fetching_);
    std::unique_lock lock(mutex_);
    if (clock_() < next_fetch_) {
      if (current_) return *current_;
      if (failure_) return std::unexpected(*failure_);
    }
    lock.unlock();
    std::expected<Credential, Failure> fresh = fetch();
    lock.lock();
    const int64_t now = clock_();
    if (fresh) {
      current_ = *fresh;
      failure_.reset();
      next_fetch_ = end_of(*fresh) - std::clamp<int64_t>((end_of(*fresh) - now) / 2, 0, kMargin);
      return fresh;
    }
    // What has not expired yet outlasts a short outage of its source.
    if (current_ && end_of(*current_) > now) {
      next_fetch_ = std::min(now + kPauseAfterFailure, end_of(*current_));
      return *current_;
    }
    current_.reset();
    // Callers would take a conflict for one of their own request.
    if (fresh.error().kind == Failure::Kind::Conflict) fresh.error().kind = Failure::Kind::Permanent;
    // The threads that wait here need not each run a program that fails.
    failure_ = fresh.error().kind == Failure::Kind::Transient ? std::nullopt : status_of(fresh);
    next_fetch_ = now + 2;
    return fresh;
  }

  // A server has said that it has expired.
  void reject(const Credential& used) {
    const std::lock_guard lock(mutex_);
    if (current_ == used) current_.reset();
  }

 private:
  struct Registry {
    std::mutex mutex;
    std::map<std::string, CredentialCache> caches;
  };
  static Registry& registry() {
    static Registry all;
    return all;
  }
  static int64_t end_of(const Credential& credential) {
    return std::optional<int64_t>(credential.expires).value_or(std::numeric_limits<int64_t>::max());
  }

  const std::function<int64_t()> clock_;
  std::mutex fetching_;
  std::mutex mutex_;  // not held during a fetch, which may reject a credential
  std::optional<Credential> current_;
  Status failure_;  // of the last fetch, if another would fail too
  int64_t next_fetch_ = 0;
};

}  // namespace pravo::remote
