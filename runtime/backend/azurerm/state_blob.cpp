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

  std::expected<std::vector<std::string>, Failure> list() override {
    return side_names(list_blobs(account_, container_, prefix_), prefix_);
  }

  std::expected<std::optional<std::string>, Failure> get(const std::string& name) override {
    std::expected<BlobStatus, Failure> found = blob(name).read();
    if (!found) return std::unexpected(found.error());
    return found->etag.empty() ? std::nullopt : std::optional(std::move(found->data));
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

  std::expected<Stored, Failure> get() override {
    std::expected<BlobStatus, Failure> found = blob_.read();
    if (!found) return std::unexpected(found.error());
    Stored stored{std::nullopt, found->etag};
    // Locking leaves an empty blob where there was none.
    if (!found->data.empty()) stored.data = std::move(found->data);
    remember(stored.version, std::move(found->metadata));
    return stored;
  }

  std::expected<std::string, Failure> put(std::string_view data, const Stored& base) override {
    // A write replaces the metadata too.
    std::expected<azure::BlobFields, Failure> metadata = metadata_at(base.version);
    if (!metadata) return std::unexpected(metadata.error());
    const Conditions conditions{base.version, held_lease()};
    if (snapshots_ && base.data)
      if (Status failure = blob_.snapshot(conditions)) return std::unexpected(*failure);
    std::expected<std::string, Failure> etag = blob_.write(data, *metadata, conditions);
    if (etag) remember(*etag, std::move(*metadata));
    return etag;
  }

  Status remove() override { return blob_.remove(held_lease()); }

  bool has_lock() const override { return true; }
  std::vector<std::string> lasting_locks() const override { return {"file"}; }

  std::expected<LockAttempt, Failure> lock(const LockInfo& info) override {
    set_lease(info.id, false);
    // A conflict is another run's attempt; the next round finds out who won.
    for (int round = 0; round < 8; ++round) {
      std::expected<LockAttempt, Failure> attempt = try_lock(info);
      if (is_conflict(status_of(attempt))) continue;
      set_lease(info.id, attempt && attempt->acquired);
      return attempt;
    }
    return LockAttempt{};
  }

  // The service releases a blob's lease only for its id, so a newer lock is safe.
  std::expected<LockAttempt, Failure> lock_over(const LockInfo& former, const LockInfo& info) override {
    if (former.id != info.id) {
      if (Status failure = blob_.release(former.id); failure && !is_conflict(failure)) return std::unexpected(*failure);
      return lock(info);
    }
    std::expected<BlobStatus, Failure> found = blob_.status(info.id);
    if (!found) return std::unexpected(found.error());
    found->metadata[kLockEntry] = to_base64(runtime::format_lock_info(info, path_));
    if (Status failure = status_of(blob_.set_metadata(std::move(found->metadata), {"", info.id})))
      return std::unexpected(*failure);
    return LockAttempt{true, {}};
  }

  std::expected<bool, Failure> holds_lock() override { return has_lease(held_lease()); }

  Status unlock() override {
    std::unique_lock guard(mutex_);
    const std::string lease = lease_;
    guard.unlock();
    if (lease.empty()) return std::nullopt;
    if (Status failure = release(lease); failure && !is_conflict(failure)) return failure;
    set_lease("", false);
    return std::nullopt;
  }

  std::expected<std::optional<LockInfo>, Failure> holder() override {
    const std::expected<BlobStatus, Failure> found = blob_.status();
    if (!found) return std::unexpected(found.error());
    return found->leased ? std::optional(described_lock(*found)) : std::nullopt;
  }

  Status force_unlock(const std::string& id) override {
    const std::expected<std::optional<LockInfo>, Failure> found = holder();
    if (!found) return found.error();
    if (!*found) return Failure{Failure::Kind::Conflict, "it is not locked"};
    if (const std::optional<std::string> bytes = parse_uuid(id))
      if (Status failure = release(format_uuid(*bytes)); !is_conflict(failure)) return failure;
    if ((*found)->id.empty() || (*found)->id == id)
      return Failure{Failure::Kind::Conflict, "its lease has an unknown id; end it with `az storage blob lease break`"};
    return Failure{Failure::Kind::Conflict, fmt::format("its lock has the id `{}`", (*found)->id)};
  }

  SideStore* side_store() override { return &side_; }

 private:
  std::expected<LockAttempt, Failure> try_lock(const LockInfo& info) const {
    std::expected<BlobStatus, Failure> found = blob_.status();
    if (!found) return std::unexpected(found.error());
    BlobStatus& status = *found;
    if (status.leased) {
      LockInfo other = described_lock(status);
      const std::expected<bool, Failure> own = has_lease(other.id == info.id ? info.id : "");
      if (!own) return std::unexpected(own.error());
      return LockAttempt{*own, std::move(other)};
    }
    status.metadata[kLockEntry] = to_base64(runtime::format_lock_info(info, path_));
    const std::expected<std::string, Failure> etag =
        status.etag.empty() ? blob_.write("", status.metadata, {}) : blob_.set_metadata(status.metadata, {status.etag});
    if (!etag) return std::unexpected(etag.error());
    if (Status failure = blob_.acquire(info.id, *etag)) return std::unexpected(*failure);
    return LockAttempt{true, {}};
  }

  std::expected<bool, Failure> has_lease(const std::string& lease) const {
    if (lease.empty()) return false;
    const std::expected<BlobStatus, Failure> found = blob_.status(lease);
    if (!found && !is_conflict(status_of(found))) return std::unexpected(found.error());
    return found && found->leased;
  }

  Status release(const std::string& lease) const {
    Status failure = blob_.release(lease);
    if (failure && !is_conflict(failure)) return failure;
    // Without a lease the entry means nothing, so it does not matter whether this succeeds.
    std::expected<BlobStatus, Failure> found = blob_.status();
    if (found && !found->leased && described_lock(*found).id == lease) {
      found->metadata.erase(kLockEntry);
      std::ignore = blob_.set_metadata(std::move(found->metadata), {found->etag});
    }
    return failure;
  }

  std::expected<azure::BlobFields, Failure> metadata_at(const std::string& etag) {
    if (const std::lock_guard guard(mutex_); etag == metadata_etag_) return metadata_;
    // If this is of another version, the condition of the write fails.
    std::expected<BlobStatus, Failure> found = blob_.status();
    if (!found) return std::unexpected(found.error());
    return std::move(found->metadata);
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
