#include "runtime/backend/azurerm/state_blob.h"

#include <mutex>

#include <fmt/format.h>

#include "ir/base/encoding.h"
#include "runtime/backend/lock_info.h"

namespace pravo::remote::azurerm {

namespace {

constexpr const char* kLockEntry = "x-ms-meta-terraformlockid";

bool is_conflict(const Status& status) { return status && status->kind == Failure::Kind::Conflict; }

LockInfo described_lock(const BlobStatus& status) {
  const auto entry = status.metadata.find(kLockEntry);
  if (entry == status.metadata.end()) return {};
  const std::optional<Str> text = decode_base64(entry->second);
  return text ? runtime::parse_lock_info(text->view()) : LockInfo();
}

class SideBlobs final : public SideStore {
 public:
  SideBlobs(azure::StorageAccount& account, const BlobOptions& options)
      : account_(account), container_(options.container), prefix_(options.side_prefix) {}

  Outcome<std::vector<std::string>> list() override {
    return side_names(list_blobs(account_, container_, prefix_), prefix_);
  }

  Outcome<std::optional<std::string>> get(const std::string& name) override {
    Outcome<BlobStatus> found = blob(name).read();
    if (found.failure) return *found.failure;
    return found.value.etag.empty() ? std::nullopt : std::optional(std::move(found.value.data));
  }

  Status put(const std::string& name, std::string_view data) override { return blob(name).overwrite(data); }

  Status remove(std::span<const std::string> names) override {
    for (const std::string& name : names)
      if (Status failure = blob(name).remove("")) return failure;
    return std::nullopt;
  }
  bool removes_singly() const override { return true; }

 private:
  Blob blob(const std::string& name) const { return {account_, fmt::format("/{}/{}{}", container_, prefix_, name)}; }

  azure::StorageAccount& account_;
  const std::string container_;
  const std::string prefix_;
};

// The service never tells a lease's id, so only the metadata lets `force-unlock` release one. The entry is therefore
// written before the lease is taken and removed after it is released: a run may die between any two requests.
class StateBlob final : public Client {
 public:
  StateBlob(azure::StorageAccount& account, const BlobOptions& options)
      : path_(options.container + '/' + options.blob),
        blob_(account, '/' + path_),
        snapshots_(options.snapshots),
        side_(account, options) {}

  std::string name() const override { return blob_.name(); }

  Outcome<Stored> get() override {
    Outcome<BlobStatus> found = blob_.read();
    if (found.failure) return *found.failure;
    Stored stored{std::nullopt, found.value.etag};
    // Locking leaves an empty blob where there was none.
    if (!found.value.data.empty()) stored.data = std::move(found.value.data);
    remember(stored.version, std::move(found.value.metadata));
    return stored;
  }

  Outcome<std::string> put(std::string_view data, const Stored& base) override {
    // A write replaces the metadata too.
    Outcome<azure::BlobFields> metadata = metadata_at(base.version);
    if (metadata.failure) return *metadata.failure;
    const Conditions conditions{base.version, held_lease()};
    if (snapshots_ && base.data)
      if (Status failure = blob_.snapshot(conditions)) return *failure;
    Outcome<std::string> etag = blob_.write(data, metadata.value, conditions);
    if (!etag.failure) remember(etag.value, std::move(metadata.value));
    return etag;
  }

  Status remove() override { return blob_.remove(held_lease()); }

  bool has_lock() const override { return true; }
  std::vector<std::string> lasting_locks() const override { return {"file"}; }

  Outcome<LockAttempt> lock(const LockInfo& info) override {
    set_lease(info.id, false);
    // A conflict is another run's attempt; the next round finds out who won.
    for (int round = 0; round < 8; ++round) {
      Outcome<LockAttempt> attempt = try_lock(info);
      if (is_conflict(attempt.failure)) continue;
      set_lease(info.id, attempt.value.acquired);
      return attempt;
    }
    return LockAttempt{};
  }

  // The service releases a blob's lease only for its id, so a newer lock is safe.
  Outcome<LockAttempt> lock_over(const LockInfo& former, const LockInfo& info) override {
    if (former.id != info.id) {
      if (Status failure = blob_.release(former.id); failure && !is_conflict(failure)) return *failure;
      return lock(info);
    }
    Outcome<BlobStatus> found = blob_.status(info.id);
    if (found.failure) return *found.failure;
    found.value.metadata[kLockEntry] = to_base64(runtime::format_lock_info(info, path_));
    if (Status failure = blob_.set_metadata(std::move(found.value.metadata), {"", info.id}).failure) return *failure;
    return LockAttempt{true, {}};
  }

  Outcome<bool> holds_lock() override { return has_lease(held_lease()); }

  Status unlock() override {
    std::unique_lock guard(mutex_);
    const std::string lease = lease_;
    guard.unlock();
    if (lease.empty()) return std::nullopt;
    if (Status failure = release(lease); failure && !is_conflict(failure)) return failure;
    set_lease("", false);
    return std::nullopt;
  }

  Outcome<std::optional<LockInfo>> holder() override {
    const Outcome<BlobStatus> found = blob_.status();
    if (found.failure) return *found.failure;
    return found.value.leased ? std::optional(described_lock(found.value)) : std::nullopt;
  }

  Status force_unlock(const std::string& id) override {
    const Outcome<std::optional<LockInfo>> found = holder();
    if (found.failure) return found.failure;
    if (!found.value) return Failure{Failure::Kind::Conflict, "it is not locked"};
    if (const std::optional<std::string> bytes = parse_uuid(id))
      if (Status failure = release(format_uuid(*bytes)); !is_conflict(failure)) return failure;
    if (found.value->id.empty() || found.value->id == id)
      return Failure{Failure::Kind::Conflict, "its lease has an unknown id; end it with `az storage blob lease break`"};
    return Failure{Failure::Kind::Conflict, fmt::format("its lock has the id `{}`", found.value->id)};
  }

  SideStore* side_store() override { return &side_; }

 private:
  Outcome<LockAttempt> try_lock(const LockInfo& info) const {
    Outcome<BlobStatus> found = blob_.status();
    if (found.failure) return *found.failure;
    BlobStatus& status = found.value;
    if (status.leased) {
      LockInfo other = described_lock(status);
      const Outcome<bool> own = has_lease(other.id == info.id ? info.id : "");
      if (own.failure) return *own.failure;
      return LockAttempt{own.value, std::move(other)};
    }
    status.metadata[kLockEntry] = to_base64(runtime::format_lock_info(info, path_));
    const Outcome<std::string> etag =
        status.etag.empty() ? blob_.write("", status.metadata, {}) : blob_.set_metadata(status.metadata, {status.etag});
    if (etag.failure) return *etag.failure;
    if (Status failure = blob_.acquire(info.id, etag.value)) return *failure;
    return LockAttempt{true, {}};
  }

  Outcome<bool> has_lease(const std::string& lease) const {
    if (lease.empty()) return false;
    const Outcome<BlobStatus> found = blob_.status(lease);
    if (found.failure && !is_conflict(found.failure)) return *found.failure;
    return found.value.leased;
  }

  Status release(const std::string& lease) const {
    Status failure = blob_.release(lease);
    if (failure && !is_conflict(failure)) return failure;
    // Without a lease the entry means nothing, so it does not matter whether this succeeds.
    Outcome<BlobStatus> found = blob_.status();
    if (!found.value.leased && described_lock(found.value).id == lease) {
      found.value.metadata.erase(kLockEntry);
      static_cast<void>(blob_.set_metadata(std::move(found.value.metadata), {found.value.etag}));
    }
    return failure;
  }

  Outcome<azure::BlobFields> metadata_at(const std::string& etag) {
    if (const std::lock_guard guard(mutex_); etag == metadata_etag_) return metadata_;
    // If this is of another version, the condition of the write fails.
    Outcome<BlobStatus> found = blob_.status();
    if (found.failure) return *found.failure;
    return std::move(found.value.metadata);
  }

  void remember(const std::string& etag, azure::BlobFields metadata) {
    const std::lock_guard guard(mutex_);
    metadata_etag_ = etag;
    metadata_ = std::move(metadata);
  }

  std::string held_lease() {
    const std::lock_guard guard(mutex_);
    return held_ ? lease_ : std::string();
  }

  void set_lease(const std::string& lease, bool held) {
    const std::lock_guard guard(mutex_);
    lease_ = lease;
    held_ = held;
  }

  const std::string path_;
  const Blob blob_;
  const bool snapshots_;
  SideBlobs side_;
  std::mutex mutex_;
  std::string lease_;  // the one that this client has asked for
  bool held_ = false;
  std::string metadata_etag_;
  azure::BlobFields metadata_;
};

}  // namespace

std::unique_ptr<Client> open_state_blob(azure::StorageAccount& account, const BlobOptions& options) {
  return std::make_unique<StateBlob>(account, options);
}

}  // namespace pravo::remote::azurerm
