// The no-ops of earlier plans of one state, by digests of all that decided them (docs/decisions/incremental-plans.md).
// A file that is missing, damaged or another state's is an empty cache.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

namespace pravo::runtime {

using NoOpKey = std::array<uint64_t, 2>;

struct NoOp {
  uint64_t stale = 0;  // the attributes that the read found to differ from the record: bit `index % 64`
  uint64_t read = 0;   // record_digest() of what it found
};

class NoOpCache {
 public:
  // `directory` is that of all caches.
  NoOpCache(const std::string& directory, std::string_view lineage, uint64_t serial, std::chrono::milliseconds max_age,
            std::chrono::system_clock::time_point now = std::chrono::system_clock::now());

  // For every digest. It is derived from the lineage, which the file does not hold.
  const std::string& salt() const { return salt_; }
  bool has_file() const { return has_file_; }
  bool empty() const { return entries_.empty(); }
  // Sees neither put() nor erase().
  const NoOp* find(const NoOpKey& key) const;
  void put(const NoOpKey& key, NoOp no_op) { changes_[key] = no_op; }
  void erase(const NoOpKey& key) { changes_[key].reset(); }
  // The entries with this NoOp::read hold only until the state is written.
  void limit_to_serial(uint64_t read) { limited_.insert(read); }
  // Also removes files that no run has written for a month. The error, if it cannot be written.
  std::string save() const;

 private:
  static constexpr uint64_t kAnySerial = UINT64_MAX;
  struct Entry {
    NoOpKey key;
    NoOp no_op;
    int64_t time;  // of the read, in milliseconds since 1970
    uint64_t serial = kAnySerial;
  };

  std::string directory_;
  std::string salt_;
  std::string path_;
  uint64_t serial_;
  int64_t now_;
  bool has_file_ = false;
  std::vector<Entry> entries_;  // sorted by key
  std::map<NoOpKey, std::optional<NoOp>> changes_;
  std::unordered_set<uint64_t> limited_;
};

}  // namespace pravo::runtime
