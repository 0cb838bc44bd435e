// Where the journals of a state are kept, and its list of unconfirmed objects.
#pragma once

#include <chrono>
#include <expected>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "runtime/backend/backend.h"
#include "runtime/backend/journal.h"
#include "runtime/backend/unconfirmed.h"

namespace pravo::runtime {

// The journal of another run.
struct LeftJournal {
  std::string name;  // for messages
  bool alive = false;
  std::string text{};  // empty if its run is alive
  LockInfo run{};      // one that is alive on another machine, as far as it is known
};

class JournalStore {
 public:
  virtual ~JournalStore() = default;

  // As of the last read of the state, the oldest first. `whole`: false leaves out the texts, which may take requests.
  virtual std::expected<std::vector<LeftJournal>, FileError> find(bool whole) = 0;
  // Before find(). Watches the lease of a journal whose run may be alive, and that of a live one until `deadline`. True
  // if it has waited: the state must then be read again, and this be called again.
  virtual bool await_leases(std::chrono::steady_clock::time_point /*deadline*/) { return false; }
  // The name of a journal that nobody has recovered; empty if there is none.
  virtual std::string pending() = 0;
  // As Journal::create(). Warnings go to `diags`.
  virtual std::expected<std::unique_ptr<Journal>, FileError> create(const JournalHeader& header,
                                                                    Diagnostics& diags) = 0;
  // As Journal::reopen().
  virtual std::expected<std::unique_ptr<Journal>, FileError> reopen(const LeftJournal& journal, size_t length) = 0;
  // Warns of what went wrong in the background.
  virtual void report(Diagnostics& /*diags*/) {}
  // Why find() and unconfirmed() have left something out since the last call: this user may not read it.
  std::vector<std::string> take_unreadable() { return std::exchange(unreadable_, {}); }
  // For help texts: what a user does to be rid of a journal.
  virtual std::string how_to_discard(const LeftJournal& journal) const = 0;

  // Whether other users of a remote state cannot see what is stored here.
  virtual bool is_only_local() { return false; }
  virtual std::string unconfirmed_name() const = 0;
  virtual std::expected<std::vector<UnconfirmedObject>, FileError> unconfirmed() = 0;
  virtual std::expected<void, FileError> set_unconfirmed(const std::vector<UnconfirmedObject>& objects) = 0;

 protected:
  void note_unreadable(std::string why) { unreadable_.push_back(std::move(why)); }

 private:
  std::vector<std::string> unreadable_;
};

// Files beside a state, as its local_files() say. The store must have some, and outlive the result.
std::unique_ptr<JournalStore> local_journals(const StateStore& store);

// Adds those that are not there yet.
std::expected<void, FileError> add_unconfirmed(JournalStore& store, const std::vector<UnconfirmedObject>& objects);

}  // namespace pravo::runtime
