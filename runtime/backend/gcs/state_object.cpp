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

  std::expected<std::vector<std::string>, Failure> list() override {
    return side_names(bucket_.list(prefix_), prefix_);
  }

  std::expected<std::optional<std::string>, Failure> get(const std::string& name) override {
    std::expected<Stored, Failure> stored = bucket_.read(prefix_ + name, keys_);
    if (!stored) return std::unexpected(stored.error());
    return std::move(stored->data);
  }

  Status put(const std::string& name, std::string_view data) override {
    return status_of(bucket_.write(prefix_ + name, data, std::nullopt, keys_));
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
  std::expected<Stored, Failure> get() override { return bucket_.read(state_, keys_); }
  std::expected<std::string, Failure> put(std::string_view data, const Stored& base) override {
    return bucket_.write(state_, data, base.version, keys_);
  }
  Status remove() override { return bucket_.remove(state_, ""); }

  bool has_lock() const override { return true; }
  std::vector<std::string> lasting_locks() const override { return {"file"}; }

  std::expected<LockAttempt, Failure> lock(const LockInfo& info) override {
    const std::lock_guard guard(mutex_);
    own_id_ = info.id;
    generation_.clear();
    const std::string text = runtime::format_lock_info(info, bucket_.describe(lock_));
    for (int round = 0; round < 3; ++round) {
      const std::expected<std::string, Failure> created = bucket_.write(lock_, text, "");
      if (created) return acquired(*created);
      if (created.error().kind != Failure::Kind::Conflict) return std::unexpected(created.error());
      const std::expected<std::optional<FoundLock>, Failure> found = find_lock();
      if (!found) return std::unexpected(found.error());
      if (!*found) continue;  // it was released meanwhile
      return is_own(**found) ? acquired((*found)->info.id) : LockAttempt{false, (*found)->info};
    }
    return LockAttempt{};
  }

  std::expected<LockAttempt, Failure> lock_over(const LockInfo& former, const LockInfo& info) override {
    const std::expected<std::optional<FoundLock>, Failure> found = find_lock();
    if (!found) return std::unexpected(found.error());
    if (*found && (*found)->info.lease == former.lease) {
      const std::lock_guard guard(mutex_);
      own_id_ = info.id;
      generation_.clear();
      const std::expected<std::string, Failure> written =
          bucket_.write(lock_, runtime::format_lock_info(info, bucket_.describe(lock_)), (*found)->info.id);
      if (written) return acquired(*written);
      if (written.error().kind != Failure::Kind::Conflict) return std::unexpected(written.error());
    }
    return lock(info);
  }

  std::expected<bool, Failure> holds_lock() override {
    const std::expected<std::optional<FoundLock>, Failure> found = find_lock();
    if (!found) return std::unexpected(found.error());
    const std::lock_guard guard(mutex_);
    return *found && (*found)->info.id == generation_;
  }

  Status unlock() override {
    const std::lock_guard guard(mutex_);
    if (generation_.empty()) {
      const std::expected<std::optional<FoundLock>, Failure> found = find_lock();
      if (!found || !*found || !is_own(**found)) return status_of(found);
      generation_ = (*found)->info.id;
    }
    Status failure = bucket_.remove(lock_, generation_);
    if (failure && failure->kind != Failure::Kind::Conflict) return failure;
    generation_.clear();
    return std::nullopt;
  }

  std::expected<std::optional<LockInfo>, Failure> holder() override {
    const std::expected<std::optional<FoundLock>, Failure> found = find_lock();
    if (!found) return std::unexpected(found.error());
    return *found ? std::optional((*found)->info) : std::nullopt;
  }

  Status force_unlock(const std::string& id) override {
    const std::expected<std::optional<FoundLock>, Failure> found = find_lock();
    if (!found) return found.error();
    if (!*found) return Failure{Failure::Kind::Conflict, "it is not locked"};
    // A run that never saw the reply to its request for the lock could report only the stored id.
    if (id.empty() || (id != (*found)->info.id && id != (*found)->stored_id))
      return Failure{Failure::Kind::Conflict, fmt::format("its lock has the id `{}`", (*found)->info.id)};
    return bucket_.remove(lock_, (*found)->info.id);
  }

  SideStore* side_store() override { return &side_; }

 private:
  std::expected<std::optional<FoundLock>, Failure> find_lock() {
    const std::expected<Stored, Failure> stored = bucket_.read(lock_);
    if (!stored) return std::unexpected(stored.error());
    if (!stored->data) return std::optional<FoundLock>();
    FoundLock found{runtime::parse_lock_info(*stored->data), stored->version};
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
