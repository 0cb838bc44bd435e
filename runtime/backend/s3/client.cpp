#include "runtime/backend/s3/client.h"

#include <algorithm>
#include <thread>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>

#include "ir/base/encoding.h"
#include "runtime/backend/s3/locks.h"
#include "runtime/cloud/aws/replies.h"
#include "runtime/support/digest.h"

namespace pravo::remote::s3 {

namespace {

std::string digest_of(std::string_view data) { return to_hex(runtime::md5(data)); }

// Whether pravoc wrote this object, and has not replaced the table's digest `recorded` yet.
bool is_unfinished_write(const Object& object, const std::string& actual, const std::string& recorded) {
  const auto [own, earlier] = llvm::StringRef(object.digests).split(' ');
  return own == actual && llvm::is_contained(llvm::split(earlier, ' '), recorded);
}

class SideObjects final : public SideStore {
 public:
  SideObjects(Bucket& bucket, const ClientOptions& options, const std::string& object)
      : bucket_(bucket), options_(options), prefix_(object + ".pravoc/") {}

  std::expected<std::vector<std::string>, Failure> list() override {
    std::expected<std::vector<std::string>, Failure> names = side_names(bucket_.list(prefix_), prefix_);
    if (names) std::erase_if(*names, [&](const std::string& name) { return is_state(name); });
    return names;
  }

  std::expected<std::optional<std::string>, Failure> get(const std::string& name) override {
    std::expected<std::optional<Object>, Failure> object = bucket_.get(prefix_ + name);
    if (!object) return std::unexpected(object.error());
    return *object ? std::optional(std::move((*object)->data)) : std::nullopt;
  }

  Status put(const std::string& name, std::string_view data) override {
    if (is_state(name))
      return aws::permanent(fmt::format("`{}` would be taken for a workspace", bucket_.url(prefix_ + name)));
    return status_of(bucket_.put(prefix_ + name, data, options_.state_headers));
  }

  Status remove(std::span<const std::string> names) override {
    if (names.empty()) return std::nullopt;
    std::vector<std::string> keys;
    keys.reserve(names.size());
    for (const std::string& name : names.first(names.size() - 1)) keys.push_back(prefix_ + name);
    // A batch has no order and may fail in part.
    if (Status failure = bucket_.remove_all(keys)) return failure;
    return bucket_.remove(prefix_ + names.back());
  }

 private:
  // Only with an empty `workspace_key_prefix`, and a `key` that is itself such a name.
  bool is_state(const std::string& name) const { return !options_.layout.workspace_of(prefix_ + name).empty(); }

  Bucket& bucket_;
  const ClientOptions& options_;
  const std::string prefix_;
};

class ObjectClient final : public Client {
 public:
  ObjectClient(aws::Session& session, Bucket& bucket, const ClientOptions& options, std::string key)
      : bucket_(bucket),
        options_(options),
        key_(std::move(key)),
        path_(fmt::format("{}/{}", bucket.name(), key_)),
        digest_(session, options.table, path_ + "-md5", "Digest"),
        locks_(lock_places(session), path_),
        side_(bucket, options, key_) {}

  std::string name() const override { return bucket_.url(key_); }

  std::expected<Stored, Failure> get() override {
    std::expected<std::optional<std::string>, Failure> recorded = std::optional<std::string>();
    std::thread reader;
    if (has_table()) reader = std::thread([&] { recorded = digest_.get(); });
    std::expected<std::optional<Object>, Failure> object = bucket_.get(key_);
    if (reader.joinable()) reader.join();
    if (!object) return std::unexpected(object.error());
    // A reader, such as `terraform_remote_state` with the producer's settings, often has no access to the table.
    if (!recorded && (!*object || locks_.is_held())) return std::unexpected(recorded.error());
    if (has_table() && recorded)
      if (Status failure = check_digest(*object, recorded->value_or(""))) return std::unexpected(*failure);
    if (!*object) return Stored();
    return Stored{std::move((*object)->data), std::move((*object)->etag)};
  }

  std::expected<std::string, Failure> put(std::string_view data, const Stored& base) override {
    aws::Fields headers = options_.state_headers;
    if (has_table()) {
      const std::string digest = digest_of(data);
      headers[kDigestsHeader] = fmt::format("{} {}", digest, fmt::join(possible_digests(), " "));
      add_possible_digest(digest);
    }
    std::expected<std::string, Failure> etag = bucket_.replace(key_, data, headers, base.data, base.version);
    // The caller then reads the state back.
    if (etag && etag->empty())
      return std::unexpected(
          Failure{Failure::Kind::Transient, fmt::format("cannot write `{}`: the answer has no ETag", name())});
    return etag;
  }

  Status finish_put(std::string_view data) override {
    if (!has_table()) return std::nullopt;
    const std::string digest = digest_of(data);
    // A request that is late must not replace the digest of a newer state.
    Status failure = digest_.put_over(digest, possible_digests());
    if (failure && failure->kind == Failure::Kind::Conflict) {
      const std::expected<std::optional<Object>, Failure> now = bucket_.get(key_);
      if (!now) return now.error();
      if (*now && (*now)->data == data) failure = digest_.put(digest);
    }
    if (!failure) set_possible_digests({digest});
    return failure;
  }

  // The digest goes first: a state without one can be read, but a digest without its state is a mismatch.
  Status remove() override {
    if (has_table())
      if (Status failure = digest_.remove()) return failure;
    return bucket_.remove(key_);
  }

  bool has_lock() const override { return locks_.exist(); }
  std::expected<LockAttempt, Failure> lock(const LockInfo& info) override { return locks_.lock(info); }
  std::expected<LockAttempt, Failure> lock_over(const LockInfo& former, const LockInfo& info) override {
    return locks_.lock(info, former);
  }
  std::vector<std::string> lasting_locks() const override {
    std::vector<std::string> out;
    if (options_.use_lockfile) out.emplace_back("file");
    if (has_table()) out.push_back("table" + digest_of(options_.table).substr(0, 8));
    return out;
  }
  std::expected<bool, Failure> holds_lock() override { return locks_.holds_lock(); }
  Status unlock() override { return locks_.unlock(); }
  std::expected<std::optional<LockInfo>, Failure> holder() override { return locks_.holder(); }
  Status force_unlock(const std::string& id) override { return locks_.force_unlock(id); }
  SideStore* side_store() override { return &side_; }

 private:
  bool has_table() const { return !options_.table.empty(); }

  std::vector<std::unique_ptr<LockPlace>> lock_places(aws::Session& session) const {
    std::vector<std::unique_ptr<LockPlace>> places;
    if (options_.use_lockfile) places.push_back(lock_object(bucket_, key_ + ".tflock", options_.lock_headers));
    if (has_table()) places.push_back(lock_item(Item(session, options_.table, path_, "Info")));
    return places;
  }

  // Another run may be between its two writes, but not for long. One with `use_lockfile` never writes the digest.
  Failure::Kind kind_of_mismatch() {
    const std::lock_guard guard(mutex_);
    const auto now = std::chrono::steady_clock::now();
    if (!mismatch_since_) mismatch_since_ = now;
    return now - *mismatch_since_ < std::chrono::seconds(10) ? Failure::Kind::Transient : Failure::Kind::Permanent;
  }

  Status check_digest(const std::optional<Object>& object, const std::string& recorded) {
    if (!object && recorded.empty()) return std::nullopt;
    if (!object)
      return Failure{Failure::Kind::Transient,
                     fmt::format("`{}` does not exist, but {} has its digest; restore the object, or delete the item "
                                 "if the state was deleted on purpose",
                                 name(), digest_.name())};
    const std::string actual = digest_of(object->data);
    if (recorded.empty() || llvm::StringRef(recorded).equals_insensitive(actual)) {
      set_possible_digests({actual});
      return std::nullopt;
    }
    if (!is_unfinished_write(*object, actual, recorded))
      return Failure{kind_of_mismatch(),
                     fmt::format("`{}` does not match the digest in {}; if the object is the right state, set the "
                                 "item's `Digest` to {}",
                                 name(), digest_.name(), actual)};
    set_possible_digests({recorded, actual});
    if (!locks_.is_held()) return std::nullopt;
    // Terraform refuses the state until this is done. A role that may only plan can go on without it.
    Status failure = digest_.put_over(actual, possible_digests());
    if (failure && failure->kind == Failure::Kind::Denied) failure.reset();
    if (failure && failure->kind == Failure::Kind::Conflict) failure->kind = Failure::Kind::Transient;
    return failure;
  }

  std::vector<std::string> possible_digests() {
    const std::lock_guard guard(mutex_);
    return possible_digests_;
  }

  void set_possible_digests(std::vector<std::string> digests) {
    const std::lock_guard guard(mutex_);
    possible_digests_ = std::move(digests);
    mismatch_since_.reset();
  }

  void add_possible_digest(const std::string& digest) {
    constexpr size_t kMostDigests = 16;  // metadata is limited to 2 KB
    const std::lock_guard guard(mutex_);
    if (std::ranges::count(possible_digests_, digest) > 0) return;
    // The first is the last one that the table was known to hold.
    if (possible_digests_.size() == kMostDigests) possible_digests_.erase(possible_digests_.begin() + 1);
    possible_digests_.push_back(digest);
  }

  Bucket& bucket_;
  const ClientOptions& options_;
  const std::string key_;
  const std::string path_;  // BUCKET/OBJECT
  const Item digest_;
  Locks locks_;
  SideObjects side_;
  std::mutex mutex_;
  std::optional<std::chrono::steady_clock::time_point> mismatch_since_;
  std::vector<std::string> possible_digests_;  // what the table may hold; several after a write without an answer
};

}  // namespace

std::unique_ptr<Client> open_client(aws::Session& session, Bucket& bucket, const ClientOptions& options,
                                    const std::string& workspace) {
  return std::make_unique<ObjectClient>(session, bucket, options, options.layout.object_of(workspace));
}

}  // namespace pravo::remote::s3
