#include "runtime/plan/no_op_cache.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>

#include <fcntl.h>
#include <sys/file.h>

#include "runtime/support/digest.h"
#include "runtime/support/file_io.h"

namespace pravo::runtime {

namespace {

constexpr size_t kSealSize = 32;

// The salt comes last, so nobody can extend the entries of a sealed file.
std::string seal_of(std::string_view entries, uint64_t serial, std::string_view salt) {
  Sha256 hash;
  hash.add(std::to_string(serial) + ' ');
  hash.add(entries);
  hash.add(salt);
  return hash.finish();
}

std::string_view seal_in(std::string_view text) { return text.substr(text.size() - std::min(text.size(), kSealSize)); }

std::optional<std::string> read_cache_file(const std::string& path) {
  if (is_special_file(path)) return std::nullopt;
  auto text = read_file(path);
  return text ? std::optional(std::move(*text)) : std::nullopt;
}

void remove_unused_caches(const std::string& directory) {
  constexpr std::chrono::days kUnused{31};
  const auto limit = std::filesystem::file_time_type::clock::now() - kUnused;
  std::error_code error;
  for (std::filesystem::directory_iterator file(directory, error), end; !error && file != end; file.increment(error))
    if (std::error_code ignored; file->last_write_time(ignored) < limit && !ignored)
      std::filesystem::remove(file->path(), ignored);
}

}  // namespace

// Another version may plan differently, so it starts anew.
NoOpCache::NoOpCache(const std::string& directory, std::string_view lineage, uint64_t serial,
                     std::chrono::milliseconds max_age, std::chrono::system_clock::time_point now)
    : directory_(directory + "/no-ops"),
      salt_(sha256("no-ops 2 " PRAVO_VERSION " " + std::string(lineage))),
      path_(directory_ + '/' + sha256_hex("name " + std::string(lineage)).substr(0, kSealSize)),
      now_(std::chrono::duration_cast<std::chrono::milliseconds>(now.time_since_epoch()).count()) {
  const std::optional<std::string> text = read_cache_file(path_);
  has_file_ = text.has_value();
  if (text) seal_ = seal_in(*text);
  if (!text || text->size() <= kSealSize || (text->size() - kSealSize) % sizeof(Entry) != 0) return;
  const std::string_view bytes(text->data(), text->size() - kSealSize);
  if (seal_ != seal_of(bytes, serial, salt_)) return;
  entries_.resize(bytes.size() / sizeof(Entry));
  std::memcpy(static_cast<void*>(entries_.data()), bytes.data(), bytes.size());
  constexpr int64_t kClockSkew = 300'000;
  std::erase_if(entries_, [&](const Entry& entry) {
    return entry.time <= now_ - max_age.count() || entry.time > now_ + kClockSkew;
  });
}

uint64_t NoOpCache::digest_of(std::string_view address) const {
  uint64_t digest = 0;
  std::memcpy(&digest, sha256(salt_ + std::string(address)).data(), sizeof digest);
  return digest;
}

const NoOp* NoOpCache::find(std::string_view address, const NoOpKey& key) const {
  const uint64_t object = digest_of(address);
  for (auto entry = std::ranges::lower_bound(entries_, object, {}, &Entry::object);
       entry != entries_.end() && entry->object == object; ++entry)
    if (entry->key == key) return &entry->no_op;
  return nullptr;
}

void NoOpCache::erase_if(bool (*matches)(const NoOp&)) {
  std::erase_if(entries_, [matches](const Entry& entry) { return matches(entry.no_op); });
}

std::string NoOpCache::save(uint64_t serial) {
  std::vector<Entry> all;
  for (const auto& [object, no_ops] : changes_)
    for (const auto& [key, no_op] : no_ops) all.push_back({object, key, no_op, now_});
  const auto added = static_cast<ptrdiff_t>(all.size());
  std::ranges::copy_if(entries_, std::back_inserter(all),
                       [&](const Entry& one) { return !changes_.contains(one.object); });
  std::ranges::inplace_merge(all, all.begin() + added, {}, &Entry::object);
  std::string text(reinterpret_cast<const char*>(all.data()), all.size() * sizeof(Entry));
  text += seal_of(text, serial, salt_);
  return seal_in(text) == seal_ ? std::string() : write(text, /*durable=*/false);
}

std::string NoOpCache::write(std::string_view text, bool durable) {
  std::error_code ignored;
  std::filesystem::create_directories(directory_, ignored);
  const FileHandle lock(::open(directory_.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  while (lock.valid() && ::flock(lock.get(), LOCK_EX) != 0 && errno == EINTR) continue;
  // A run without the state's lock has written it meanwhile, and either run may have disproved the other's entries.
  if (seal_in(read_cache_file(path_).value_or("")) != seal_) text = "";
  remove_unused_caches(directory_);
  const auto written = write_file_atomic(path_, text, {.durable = durable});
  if (written) {
    seal_ = seal_in(text);
    return {};
  }
  // A full disk must not preserve disproved entries.
  std::filesystem::remove(path_, ignored);
  return written.error().what;
}

}  // namespace pravo::runtime
