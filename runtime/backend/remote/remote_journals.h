// The journals of a remote state. Each run writes a local file, and a copy beside the state where the backend has a
// place for one, so that another machine can recover from it (docs/decisions/remote-journal.md).
#pragma once

#include <expected>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "runtime/backend/journal_store.h"
#include "runtime/backend/remote/journal_directory.h"
#include "runtime/backend/remote/journal_segments.h"
#include "runtime/backend/remote/remote_lock.h"

namespace pravo::remote {

class RemoteJournals final : public runtime::JournalStore {
 public:
  using FileError = runtime::FileError;

  RemoteJournals(RemoteLock& lock, JournalDirectory directory) : lock_(lock), directory_(std::move(directory)) {}

  // Lists what lies beside the state. It may run on another thread while the state is read.
  void refresh();
  // The name of a journal that another run has begun since then; empty if there is none, or that cannot be told.
  std::string newcomer();
  // With the state.
  Status remove_all();

  std::expected<std::vector<runtime::LeftJournal>, FileError> find(bool whole) override;
  bool await_leases(std::chrono::steady_clock::time_point deadline) override;
  std::string pending() override;
  std::expected<std::unique_ptr<runtime::Journal>, FileError> create(const runtime::JournalHeader& header,
                                                                     Diagnostics& diags) override;
  std::expected<std::unique_ptr<runtime::Journal>, FileError> reopen(const runtime::LeftJournal& journal,
                                                                     size_t length) override;
  void report(Diagnostics& diags) override;
  std::string how_to_discard(const runtime::LeftJournal& journal) const override;

  bool is_only_local() override { return side_store() == nullptr || !refusal_.get().empty(); }
  std::string unconfirmed_name() const override { return directory_.path() + "/unconfirmed"; }
  std::expected<std::vector<runtime::UnconfirmedObject>, FileError> unconfirmed() override;
  std::expected<void, FileError> set_unconfirmed(const std::vector<runtime::UnconfirmedObject>& objects) override;

 private:
  // Null if the backend has none, or refuses to list it.
  SideStore* side_store();
  std::string local_path(const std::string& run) const { return directory_.path() + "/" + run + ".journal"; }
  std::string progress_path(const std::string& run) const { return directory_.path() + "/" + run + ".uploaded"; }
  std::vector<std::string> runs() const;
  // The lease of a run of which neither a local file nor a lock says that it is over.
  std::optional<LeaseName> open_lease(const std::string& run) const;
  LockInfo describe_run(const std::string& run, const LeaseName& lease);
  std::string run_of(const runtime::LeftJournal& journal) const;
  std::string journal_name(const std::string& run) const;
  // Nothing if this role may not read it.
  std::expected<std::optional<std::string>, FileError> read_text(const std::string& run,
                                                                 std::optional<std::string> local);
  void add_mirror(runtime::Journal& journal, const std::string& run, std::string header);

  RemoteLock& lock_;
  const JournalDirectory directory_;
  bool listed_ = false;
  Status list_failure_;
  Segments segments_;
  std::vector<std::string> leases_;            // the names of their objects
  std::set<std::string> known_runs_;           // those of the list, and its own
  std::set<std::string> ended_runs_;           // by their leases
  std::map<std::string, LockInfo> live_runs_;  // likewise
  bool has_unconfirmed_ = false;               // remotely
  // What this role may list, but not read.
  std::set<std::string> hidden_runs_;
  bool hides_unconfirmed_ = false;
  MirrorRefusal refusal_;
  bool told_refusal_ = false;
};

}  // namespace pravo::remote
