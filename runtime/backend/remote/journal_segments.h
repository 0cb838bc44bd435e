// The remote copy of a journal: one object for each batch of records, since object stores cannot append.
#pragma once

#include <atomic>
#include <expected>
#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "runtime/backend/journal.h"
#include "runtime/backend/remote/client.h"
#include "runtime/backend/remote/lease.h"

namespace pravo::remote {

// The names of each run's segments, in order, by the id of the run.
using Segments = std::map<std::string, std::vector<std::string>>;
Segments find_segments(std::vector<std::string> names);

// "TIME-RANDOM-LEASE", so runs sort by their start. A journal that stays on its machine has no lease.
std::string new_run_id(std::string begun, const LeaseName* lease);
std::optional<LeaseName> lease_of_run(std::string_view run);

// The text of the journal. Segments that were removed meanwhile are left out.
std::expected<std::string, Failure> download_journal(SideStore& store, const RetryPolicy& retries,
                                                     const std::vector<std::string>& names);

// Why a run could not keep its journal remotely. Several threads use it.
class MirrorRefusal {
 public:
  void set(const std::string& why);
  std::string get() const;

 private:
  mutable std::mutex mutex_;
  std::string why_;
};

class SegmentMirror final : public runtime::JournalMirror {
 public:
  struct Run {
    std::string id;
    std::string header;  // each segment starts with it, so that any of them can be read without the others
    std::vector<std::string> segments;
    std::string progress_file;  // gets the length of the journal that is uploaded
    std::function<void()> on_refusal{};
  };

  SegmentMirror(SideStore& store, const RetryPolicy& retries, MirrorRefusal& refusal, Run run)
      : store_(store), retries_(retries), refusal_(refusal), run_(std::move(run)), begun_(!run_.segments.empty()) {}

  std::expected<void, runtime::FileError> upload(std::string_view records, uint64_t position) override;
  bool has_begun() const override { return begun_; }
  bool is_working() const override { return refusal_.get().empty(); }
  void remove() override;

 private:
  SideStore& store_;
  const RetryPolicy retries_;
  MirrorRefusal& refusal_;
  Run run_;
  std::atomic<bool> begun_;
};

}  // namespace pravo::remote
