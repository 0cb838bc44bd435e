#include "runtime/backend/gcs/state_object.h"

#include <mutex>

#include <fmt/format.h>

#include "runtime/backend/lock_info.h"

namespace pravo::remote::gcs {

namespace {

struct FoundLock {
  LockInfo info;          // its id is the generation, which users pass to `force-unlock`
  std::string stored_id;  // the one in the object, by which its writer recognises it
};

class SideObjects final : public SideStore {
 public:
  SideObjects(Bucket& bucket, const std::string& state, const Keys& keys)
      : bucket_(bucket), prefix_(state + ".pravoc/"), keys_(keys) {}

  Outcome<std::vector<std::string>> list() override { return side_names(bucket_.list(prefix_), prefix_); }

  Outcome<std::optional<std::string>> get(const std::string& name) override {
    Outcome<Stored> stored = bucket_.read(prefix_ + name, keys_);
    if (stored.failure) return *stored.failure;
    return std::move(stored.value.data);
  }

  Status put(const std::string& name, std::string_view data) override {
    return bucket_.write(prefix_ + name, data, std::nullopt, keys_).failure;
  }

  Status remove(std::span<const std::string> names) override {
    for (const std::string& name : names)
      if (Status failure = bucket_.remove(prefix_ + name, "")) return failure;
    return std::nullopt;
  }
  bool removes_singly() const override { return true; }

 private:
  Bucket& bucket_;
  const std::string prefix_;
  const Keys& keys_;
};

class StateObject final : public Client {
 public:
  StateObject(Bucket& bucket, const std::string& stem, Keys keys)
      : bucket_(bucket),
        state_(stem + std::string(kStateSuffix)),
        lock_(stem + ".tflock"),
        keys_(std::move(keys)),
        side_(bucket, state_, keys_) {}

  std::string name() const override { return bucket_.describe(state_); }
  Outcome<Stored> get() override { return bucket_.read(state_, keys_); }
  Outcome<std::string> put(std::string_view data, const Stored& base) override {
    return bucket_.write(state_, data, base.version, keys_);
  }
  Status remove() override { return bucket_.remove(state_, ""); }

  bool has_lock() const override { return true; }
  std::vector<std::string> lasting_locks() const override { return {"file"}; }

  Outcome<LockAttempt> lock(const LockInfo& info) override {
    const std::lock_guard guard(mutex_);
    own_id_ = info.id;
    generation_.clear();
    const std::string text = runtime::format_lock_info(info, bucket_.describe(lock_));
    for (int round = 0; round < 3; ++round) {
      const Outcome<std::string> created = bucket_.write(lock_, text, "");
      if (!created.failure) return acquired(created.value);
      if (created.failure->kind != Failure::Kind::Conflict) return *created.failure;
      const Outcome<std::optional<FoundLock>> found = find_lock();
      if (found.failure) return *found.failure;
      if (!found.value) continue;  // it was released meanwhile
      return is_own(*found.value) ? acquired(found.value->info.id) : LockAttempt{false, found.value->info};
    }
    return LockAttempt{};
  }

  Outcome<LockAttempt> lock_over(const LockInfo& former, const LockInfo& info) override {
    const Outcome<std::optional<FoundLock>> found = find_lock();
    if (found.failure) return *found.failure;
    if (found.value && found.value->info.lease == former.lease) {
      const std::lock_guard guard(mutex_);
      own_id_ = info.id;
      generation_.clear();
      const Outcome<std::string> written =
          bucket_.write(lock_, runtime::format_lock_info(info, bucket_.describe(lock_)), found.value->info.id);
      if (!written.failure) return acquired(written.value);
      if (written.failure->kind != Failure::Kind::Conflict) return *written.failure;
    }
    return lock(info);
  }

  Outcome<bool> holds_lock() override {
    const Outcome<std::optional<FoundLock>> found = find_lock();
    if (found.failure) return *found.failure;
    const std::lock_guard guard(mutex_);
    return found.value && found.value->info.id == generation_;
  }

  Status unlock() override {
    const std::lock_guard guard(mutex_);
    if (generation_.empty()) {
      const Outcome<std::optional<FoundLock>> found = find_lock();
      if (!found.value || !is_own(*found.value)) return found.failure;
      generation_ = found.value->info.id;
    }
    Status failure = bucket_.remove(lock_, generation_);
    if (failure && failure->kind != Failure::Kind::Conflict) return failure;
    generation_.clear();
    return std::nullopt;
  }

  Outcome<std::optional<LockInfo>> holder() override {
    const Outcome<std::optional<FoundLock>> found = find_lock();
    if (found.failure) return *found.failure;
    return found.value ? std::optional(found.value->info) : std::nullopt;
  }

  Status force_unlock(const std::string& id) override {
    const Outcome<std::optional<FoundLock>> found = find_lock();
    if (found.failure) return found.failure;
    if (!found.value) return Failure{Failure::Kind::Conflict, "it is not locked"};
    // A run that never saw the reply to its request for the lock could report only the stored id.
    if (id.empty() || (id != found.value->info.id && id != found.value->stored_id))
      return Failure{Failure::Kind::Conflict, fmt::format("its lock has the id `{}`", found.value->info.id)};
    return bucket_.remove(lock_, found.value->info.id);
  }

  SideStore* side_store() override { return &side_; }

 private:
  Outcome<std::optional<FoundLock>> find_lock() {
    const Outcome<Stored> stored = bucket_.read(lock_);
    if (stored.failure) return *stored.failure;
    if (!stored.value.data) return std::optional<FoundLock>();
    FoundLock found{runtime::parse_lock_info(*stored.value.data), stored.value.version};
    found.info.id.swap(found.stored_id);
    return std::optional(std::move(found));
  }

  bool is_own(const FoundLock& found) const { return !own_id_.empty() && found.stored_id == own_id_; }

  LockAttempt acquired(const std::string& generation) {
    generation_ = generation;
    return {true, {}};
  }

  Bucket& bucket_;
  const std::string state_;
  const std::string lock_;
  const Keys keys_;
  SideObjects side_;
  std::mutex mutex_;
  std::string own_id_;
  std::string generation_;  // of this client's lock; empty if there is none, or the reply was lost
};

}  // namespace

std::unique_ptr<Client> open_state_object(Bucket& bucket, const std::string& stem, Keys keys) {
  return std::make_unique<StateObject>(bucket, stem, std::move(keys));
}

}  // namespace pravo::remote::gcs
