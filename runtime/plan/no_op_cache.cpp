#include "runtime/plan/no_op_cache.h"

#include <algorithm>
#include <cstring>
#include <filesystem>

#include "runtime/support/digest.h"
#include "runtime/support/file_io.h"

namespace pravo::runtime {

namespace {

constexpr size_t kSealSize = 32;

// The salt comes last, so nobody can extend the entries of a sealed file.
std::string seal_of(std::string_view entries, std::string_view salt) {
  Sha256 hash;
  hash.add(entries);
  hash.add(salt);
  return hash.finish();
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
      salt_(sha256("no-ops 1 " PRAVO_VERSION " " + std::string(lineage))),
      path_(directory_ + '/' + sha256_hex("name " + std::string(lineage)).substr(0, kSealSize)),
      serial_(serial),
      now_(std::chrono::duration_cast<std::chrono::milliseconds>(now.time_since_epoch()).count()) {
  FileError error;
  const std::optional<std::string> text = is_special_file(path_) ? std::nullopt : read_file(path_, error);
  has_file_ = text.has_value();
  if (!text || text->size() <= kSealSize || (text->size() - kSealSize) % sizeof(Entry) != 0) return;
  const std::string_view bytes(text->data(), text->size() - kSealSize);
  if (!text->ends_with(seal_of(bytes, salt_))) return;
  entries_.resize(bytes.size() / sizeof(Entry));
  std::memcpy(static_cast<void*>(entries_.data()), bytes.data(), bytes.size());
  constexpr int64_t kClockSkew = 300'000;
  std::erase_if(entries_, [&](const Entry& entry) {
    return entry.time <= now_ - max_age.count() || entry.time > now_ + kClockSkew ||
           (entry.serial != kAnySerial && entry.serial != serial);
  });
}

const NoOp* NoOpCache::find(const NoOpKey& key) const {
  const auto found = std::ranges::lower_bound(entries_, key, {}, &Entry::key);
  return found != entries_.end() && found->key == key ? &found->no_op : nullptr;
}

std::string NoOpCache::save() const {
  if (has_file_ && limited_.empty() &&
      std::ranges::none_of(changes_, [&](const auto& one) { return one.second || find(one.first); }))
    return {};
  std::vector<Entry> all;
  for (const auto& [key, no_op] : changes_)
    if (no_op) all.push_back({key, *no_op, now_});
  const auto added = static_cast<ptrdiff_t>(all.size());
  std::ranges::copy_if(entries_, std::back_inserter(all),
                       [&](const Entry& one) { return !changes_.contains(one.key); });
  std::ranges::inplace_merge(all, all.begin() + added, {}, &Entry::key);
  for (Entry& entry : all)
    if (limited_.contains(entry.no_op.read)) entry.serial = serial_;
  std::string text(reinterpret_cast<const char*>(all.data()), all.size() * sizeof(Entry));
  text += seal_of(text, salt_);
  std::error_code ignored;
  std::filesystem::create_directories(directory_, ignored);
  remove_unused_caches(directory_);
  FileError error;
  return write_file_atomic(path_, text, {.durable = false}, error) ? std::string() : error.what;
}

}  // namespace pravo::runtime
