#include "runtime/backend/s3/locks.h"

#include <algorithm>

#include <fmt/format.h>

#include "runtime/backend/lock_info.h"
#include "runtime/support/parallel.h"

namespace pravo::remote::s3 {

namespace {

class LockObject final : public LockPlace {
 public:
  LockObject(Bucket& bucket, std::string key, aws::Fields headers)
      : bucket_(bucket), key_(std::move(key)), headers_(std::move(headers)) {}

  Status create(const std::string& info) override { return status_of(bucket_.create(key_, info, headers_)); }
  std::expected<std::optional<Object>, Failure> read() override { return bucket_.get(key_); }
  Status remove(const Object& seen) override { return bucket_.remove_unchanged(key_, seen); }

  Status replace(const Object& seen, const std::string& info, bool is_own) override {
    return is_own ? status_of(bucket_.replace(key_, info, headers_, seen.data, seen.etag))
                  : bucket_.replace_atomically(key_, info, headers_, seen);
  }

  // It is read first, because many stores ignore the condition of a DELETE.
  Status release(const std::string& info) override {
    const std::expected<std::optional<Object>, Failure> seen = read();
    if (!seen || !*seen || (*seen)->data != info) return status_of(seen);
    return remove(**seen);
  }

 private:
  Bucket& bucket_;
  const std::string key_;
  const aws::Fields headers_;
};

class LockItem final : public LockPlace {
 public:
  explicit LockItem(Item item) : item_(std::move(item)) {}

  Status create(const std::string& info) override { return item_.put_over(info, {}); }
  Status remove(const Object& seen) override { return item_.remove_if(seen.data); }
  Status replace(const Object& seen, const std::string& info, bool /*is_own*/) override {
    return item_.put_over(info, {&seen.data, 1});
  }
  Status release(const std::string& info) override { return item_.remove_if(info); }

  std::expected<std::optional<Object>, Failure> read() override {
    std::expected<std::optional<std::string>, Failure> info = item_.get();
    if (!info) return std::unexpected(info.error());
    return *info ? std::optional(Object{std::move(**info)}) : std::nullopt;
  }

 private:
  const Item item_;
};

std::expected<LockAttempt, Failure> take(LockPlace& place, const std::string& info, const LockInfo& former,
                                         bool is_own) {
  // The holder may let go between the two requests.
  constexpr int kRounds = 3;
  for (int round = 0; round < kRounds; ++round) {
    const Status failure = place.create(info);
    if (!failure) return LockAttempt{true, {}};
    if (failure->kind != Failure::Kind::Conflict) return std::unexpected(*failure);
    const std::expected<std::optional<Object>, Failure> seen = place.read();
    if (!seen) return std::unexpected(seen.error());
    if (!*seen) continue;
    LockAttempt attempt{(*seen)->data == info, runtime::parse_lock_info((*seen)->data)};
    if (former.lease.empty() || attempt.holder.lease != former.lease) return attempt;
    const Status replaced = place.replace(**seen, info, is_own);
    if (replaced && replaced->kind != Failure::Kind::Conflict) return std::unexpected(*replaced);
    if (!replaced || round + 1 == kRounds) return LockAttempt{!replaced, std::move(attempt.holder)};
  }
  return LockAttempt();
}

Status first_failure(const std::vector<Status>& all) {
  const auto found = std::ranges::find_if(all, [](const Status& one) { return one.has_value(); });
  return found == all.end() ? std::nullopt : *found;
}

}  // namespace

std::unique_ptr<LockPlace> lock_object(Bucket& bucket, std::string key, aws::Fields headers) {
  return std::make_unique<LockObject>(bucket, std::move(key), std::move(headers));
}

std::unique_ptr<LockPlace> lock_item(Item item) { return std::make_unique<LockItem>(std::move(item)); }

std::string Locks::own_info() {
  const std::lock_guard guard(mutex_);
  return info_;
}

std::expected<std::vector<std::optional<Object>>, Failure> Locks::read_all() {
  std::vector<std::optional<Object>> seen(places_.size());
  std::vector<Status> failures(places_.size());
  install::run_parallel(places_.size(), places_.size(), [&](size_t i) {
    std::expected<std::optional<Object>, Failure> one = places_[i]->read();
    failures[i] = status_of(one);
    if (one) seen[i] = std::move(*one);
  });
  if (Status failure = first_failure(failures)) return std::unexpected(*failure);
  return seen;
}

Status Locks::release_first(size_t count) {
  const std::string info = own_info();
  if (info.empty()) return std::nullopt;
  std::vector<Status> failures(count);
  install::run_parallel(count, count, [&](size_t i) { failures[i] = places_[i]->release(info); });
  return first_failure(failures);
}

std::expected<LockAttempt, Failure> Locks::lock(const LockInfo& info, const LockInfo& former) {
  const std::string text = runtime::format_lock_info(info, path_);
  {
    const std::lock_guard guard(mutex_);
    info_ = text;
  }
  for (size_t i = 0; i < places_.size(); ++i) {
    std::expected<LockAttempt, Failure> attempt = take(*places_[i], text, former, former.id == info.id);
    if (attempt && attempt->acquired) continue;
    // After a transient failure the caller tries again or unlocks.
    if (!attempt && attempt.error().kind == Failure::Kind::Transient) return attempt;
    if (Status failure = release_first(i)) return std::unexpected(*failure);
    return attempt;
  }
  held_ = true;
  return LockAttempt{true, {}};
}

std::expected<bool, Failure> Locks::holds_lock() {
  const auto seen = read_all();
  if (!seen) return std::unexpected(seen.error());
  const std::string info = own_info();
  const bool holds =
      std::ranges::all_of(*seen, [&](const std::optional<Object>& one) { return one && one->data == info; });
  if (!holds) held_ = false;
  return holds;
}

Status Locks::unlock() {
  held_ = false;
  return release_first(places_.size());
}

std::expected<std::optional<LockInfo>, Failure> Locks::holder() {
  const auto seen = read_all();
  if (!seen) return std::unexpected(seen.error());
  for (const std::optional<Object>& one : *seen)
    if (one) return std::optional(runtime::parse_lock_info(one->data));
  return std::optional<LockInfo>();
}

Status Locks::force_unlock(const std::string& id) {
  const auto seen = read_all();
  if (!seen) return seen.error();
  bool is_removed = false;
  std::string refusal = "the state is not locked";
  for (size_t i = 0; i < places_.size(); ++i) {
    const std::optional<Object>& one = (*seen)[i];
    if (!one) continue;
    if (const std::string actual = runtime::parse_lock_info(one->data).id; actual != id) {
      refusal = fmt::format("the lock has the id `{}`", actual);
      continue;
    }
    if (Status failure = places_[i]->remove(*one)) return failure;
    is_removed = true;
  }
  if (is_removed) return std::nullopt;
  return Failure{Failure::Kind::Conflict, std::move(refusal)};
}

}  // namespace pravo::remote::s3
