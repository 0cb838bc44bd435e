#include "runtime/backend/consul/client.h"

#include <algorithm>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/encoding.h"
#include "ir/functions/gzip.h"
#include "runtime/backend/consul/payload.h"
#include "runtime/backend/consul/session_lock.h"
#include "runtime/backend/consul/side_keys.h"
#include "runtime/support/digest.h"

namespace pravo::remote::consul {

namespace {

// Consul's default limit for a value, and for a whole transaction, in which a value is base64.
constexpr size_t kChunkSize = size_t{512} * 1024;
constexpr size_t kLargestInline = size_t{360} * 1024;

// What Stored::version holds.
struct KeyVersion {
  uint64_t index = 0;  // 0: there is no key
  std::string hash;    // of the chunks, if there are any

  static KeyVersion of(const Entry& entry) {
    return {entry.index, parse_chunk_list(entry.value).value_or(ChunkList()).hash};
  }
  static KeyVersion parse(llvm::StringRef text) {
    uint64_t number = 0;
    return {text.split(':').first.getAsInteger(10, number) ? 0 : number, text.split(':').second.str()};
  }
  std::string format() const { return fmt::format("{}:{}", index, hash); }
};

std::string md5_hex(std::string_view text) { return to_hex(runtime::md5(text)); }

class ConsulClient final : public Client {
 public:
  ConsulClient(Api& api, StateOptions options)
      : api_(api),
        options_(std::move(options)),
        folder_(llvm::StringRef(options_.path).rtrim('/').str() + "/"),
        lock_(api, options_.path, folder_),
        side_(api, folder_) {}

  std::string name() const override { return options_.name; }

  std::expected<Stored, Failure> get() override {
    std::expected<std::optional<Entry>, Failure> entry = api_.get(options_.path);
    if (!entry) return std::unexpected(entry.error());
    if (!*entry) return Stored();
    const std::optional<ChunkList> list = parse_chunk_list((*entry)->value);
    const KeyVersion version{(*entry)->index, list ? list->hash : ""};
    std::expected<std::string, Failure> payload = list ? read_chunks(*list, version.index) : std::move((*entry)->value);
    if (!payload) return std::unexpected(payload.error());
    std::optional<std::string> data = uncompressed(std::move(*payload));
    if (!data) return std::unexpected(damaged("it cannot be decompressed"));
    if (list && md5_hex(*data) != list->hash) return std::unexpected(damaged("its chunks do not match their hash"));
    return Stored{std::move(data), version.format()};
  }

  std::expected<std::string, Failure> put(std::string_view data, const Stored& base) override {
    const KeyVersion old = KeyVersion::parse(base.version);
    std::vector<Operation> operations = lock_.guard();
    // The same state has the same keys for its chunks, and they must not be overwritten one by one.
    if (!old.hash.empty() && base.data == data) {
      operations.push_back({"check-index", options_.path, {}, old.index});
      return commit(operations, old.hash);
    }
    std::string value = options_.gzip ? functions::gzip(data) : std::string(data);
    ChunkList list;
    if (value.size() > kLargestInline) {
      list.hash = md5_hex(data);
      if (const Status failure = write_chunks(value, list)) return std::unexpected(*failure);
      value = format_chunk_list(list);
    }
    operations.push_back({"cas", options_.path, value, old.index});
    if (!old.hash.empty()) operations.push_back({"delete-tree", chunk_folder(old.hash)});
    std::expected<std::string, Failure> version = commit(operations, list.hash);
    if (!version && version.error().kind != Failure::Kind::Transient) discard_chunks(list.hash);
    return version;
  }

  Status remove() override {
    std::vector<Operation> operations = lock_.guard();
    const std::expected<std::optional<Entry>, Failure> entry = api_.get(options_.path);
    if (!entry || !*entry) return status_of(entry);
    const KeyVersion version = KeyVersion::of(**entry);
    operations.push_back({"delete-cas", options_.path, {}, version.index});
    if (!version.hash.empty()) operations.push_back({"delete-tree", chunk_folder(version.hash)});
    return status_of(api_.transact(operations, fmt::format("delete `{}`", options_.name)));
  }

  bool has_lock() const override { return options_.lock; }
  std::expected<LockAttempt, Failure> lock(const LockInfo& info) override { return lock_.lock(info); }
  std::expected<bool, Failure> holds_lock() override { return lock_.holds_lock(); }
  Status unlock() override { return lock_.unlock(); }
  std::expected<std::optional<LockInfo>, Failure> holder() override { return lock_.holder(); }
  Status force_unlock(const std::string& id) override { return lock_.force_unlock(id); }
  SideStore* side_store() override { return &side_; }

 private:
  std::string chunk_folder(const std::string& hash) const { return fmt::format("{}tfstate.{}/", folder_, hash); }

  Failure damaged(std::string_view how) const {
    return {Failure::Kind::Permanent, fmt::format("`{}` is damaged: {}", options_.name, how)};
  }

  std::expected<std::string, Failure> read_chunks(const ChunkList& list, uint64_t index) {
    std::string payload;
    for (const std::string& key : list.keys) {
      const std::expected<std::optional<Entry>, Failure> chunk = api_.get(key);
      if (!chunk) return std::unexpected(chunk.error());
      if (*chunk) {
        payload += (*chunk)->value;
        continue;
      }
      const std::expected<std::optional<Entry>, Failure> now = api_.get(options_.path);
      if (now && *now && (*now)->index == index) return std::unexpected(damaged("a chunk is missing"));
      return std::unexpected(
          Failure{Failure::Kind::Transient, fmt::format("`{}` changed while it was read", options_.name)});
    }
    return payload;
  }

  Status write_chunks(std::string_view payload, ChunkList& list) {
    for (size_t offset = 0; offset < payload.size(); offset += kChunkSize) {
      list.keys.push_back(chunk_folder(list.hash) + std::to_string(offset / kChunkSize));
      if (Status failure = status_of(api_.put(list.keys.back(), payload.substr(offset, kChunkSize)))) return failure;
    }
    return std::nullopt;
  }

  // Of a write that was refused. An earlier attempt, whose reply was lost, may have made them the state.
  void discard_chunks(const std::string& hash) {
    if (hash.empty()) return;
    const std::expected<std::optional<Entry>, Failure> now = api_.get(options_.path);
    if (!now) return;
    const KeyVersion version = KeyVersion::of(now->value_or(Entry()));
    if (version.hash == hash) return;
    std::ignore = api_.transact({{*now ? "check-index" : "check-not-exists", options_.path, {}, version.index},
                                 {"delete-tree", chunk_folder(hash)}},
                                "delete unused chunks");
  }

  std::expected<std::string, Failure> commit(const std::vector<Operation>& operations, const std::string& hash) {
    const std::string action = fmt::format("write `{}`", options_.name);
    const std::expected<std::vector<Entry>, Failure> entries = api_.transact(operations, action);
    if (!entries && entries.error().kind == Failure::Kind::Conflict)
      return std::unexpected(
          Failure{Failure::Kind::Conflict, fmt::format("cannot {}: it has changed, or the lock was lost", action)});
    if (!entries) return std::unexpected(entries.error());
    // With an index that is not known, the next write is a Conflict and reads the key again.
    const auto written = std::ranges::find(*entries, options_.path, &Entry::key);
    return KeyVersion{written == entries->end() ? 0 : written->index, hash}.format();
  }

  Api& api_;
  const StateOptions options_;
  const std::string folder_;
  SessionLock lock_;
  SideKeys side_;
};

}  // namespace

std::unique_ptr<Client> make_client(Api& api, StateOptions options) {
  return std::make_unique<ConsulClient>(api, std::move(options));
}

}  // namespace pravo::remote::consul
