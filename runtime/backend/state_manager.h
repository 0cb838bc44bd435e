// A state in a backend: locking with a timeout, serial and lineage, the backup, and recovery from a journal.
#pragma once

#include <atomic>
#include <chrono>
#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "ir/diagnostics/diagnostics.h"
#include "runtime/backend/backend.h"
#include "runtime/backend/journal.h"
#include "runtime/backend/journal_store.h"
#include "runtime/support/file_io.h"

namespace pravo::runtime {

// What reading a state does about the journal of a run that was killed.
enum class Recovery : uint8_t {
  None,      // only tells that there is one
  InMemory,  // what is read has the journal's changes; no file does
  Written,   // they are written to the state, and the journal goes; for who holds the lock and is about to change it
  Needless,  // nothing, and does not tell either: another state that has them is about to take its place
};

class StateManager {
 public:
  explicit StateManager(StateBackend backend);

  // Takes the lock, trying again until `timeout` has passed. False, after a diagnostic that names the holder.
  // It waits longer for a lease that may be ending. The wait also ends when `stop` is above 0.
  bool lock(std::string_view operation, std::chrono::milliseconds timeout, Diagnostics& diags,
            const std::atomic<int>* stop = nullptr);
  void unlock() { backend_.lock->release(); }
  // False, after an error, if a remote lock may still be there. The destructor unlocks too, but reports nothing.
  bool unlock(Diagnostics& diags) { return backend_.lock->release_or_report(diags); }
  bool has_lost_lock() const { return backend_.lock->is_lost(); }
  bool has_lapsed() const { return backend_.lock->has_lapsed(); }
  Standing standing() const { return backend_.lock->standing(); }
  void settle_takeover() { backend_.lock->settle_takeover(); }
  // Before the first change: reads the lock back, and is false after an error if another run has come between.
  bool is_sole_writer(bool has_effects, Diagnostics& diags);
  // Of a remote state. Both return false after an error.
  bool force_unlock(const std::string& id, Diagnostics& diags) { return backend_.lock->force_unlock(id, diags); }
  bool remove(Diagnostics& diags) { return backend_.store->remove(diags); }
  bool is_remote() const { return backend_.store->is_remote(); }
  // Who else holds the lock now. Nothing: nobody. An information file that a dead process left says nothing.
  std::optional<LockInfo> holder() const { return backend_.lock->holder(); }

  // Reads the state; an absent file is an empty state. Nothing, after a diagnostic, when it cannot be used. It warns of
  // unconfirmed objects, unless the caller takes them as `candidates`, and then passes those that its plan does not
  // settle to report_unconfirmed().
  std::optional<State> read(Diagnostics& diags, Recovery recovery = Recovery::None,
                            std::vector<ImportCandidate>* candidates = nullptr);
  void report_unconfirmed(const UnconfirmedObject& object, const State& state, Diagnostics& diags) const;

  // Writes the state when it differs from what the file says (`changed`: it certainly does): gives it a lineage if it
  // has none and the next serial, and keeps what the file held before this object's first write as the backup.
  // Refuses, when somebody else changed the file since it was read, or a killed run left a journal that nobody
  // recovered. False, after a diagnostic, when it is not on the disk. `journal` is that of this run, if it has one.
  bool write(State& state, StateSchemas& schemas, bool changed, Diagnostics& diags, Journal* journal = nullptr);

  // Starts the journal of a run that builds on the state as it was read.
  std::expected<std::unique_ptr<Journal>, FileError> begin_journal(Diagnostics& warnings);

  // Writes a state that comes from elsewhere with its own lineage and serial; the serial is one more where it takes the
  // place of a state with other contents, which becomes the backup. Returns as write() does. `journal` as for write().
  bool replace(State& state, StateSchemas& schemas, Diagnostics& diags, Journal* journal = nullptr);

  // The journal that a dead run left, where a state that comes from elsewhere has all that it says; else null. For who
  // holds the lock and gives it to replace().
  std::unique_ptr<Journal> journal_within(const State& state);

  // Keeps in mind, for as long as the user does not say otherwise, that an object may exist although no state has it:
  // its creation was begun then (RFC 3339), and nobody said how it ended. False, after a diagnostic: that cannot be
  // written.
  bool remember_unconfirmed(UnconfirmedObject object, Diagnostics& diags);

  // After a read. Forgets some unconfirmed objects, and returns how many there were; nothing after an error.
  std::optional<size_t> forget_unconfirmed(const std::function<bool(const UnconfirmedObject&)>& which,
                                           Diagnostics& diags);
  // The next write leaves these keys out of the list in the state.
  void settle_with_next_write(const std::set<std::string>& keys) {
    std::erase_if(carried_, [&](const UnconfirmedObject& object) { return keys.contains(object.key()); });
  }
  std::optional<size_t> dismiss_unconfirmed(const std::string& address, Diagnostics& diags) {
    return forget_unconfirmed(
        [&](const UnconfirmedObject& object) { return is_within(object.address, address, codec().addresses()); },
        diags);
  }
  // After a read. For a state that moves to another backend: false after an error.
  bool copy_unconfirmed_to(StateManager& target, Diagnostics& diags);

  // The writes between two reads form one transaction. These describe it; the operation is that of the lock unless it
  // is set.
  void set_operation(std::string_view operation);
  void set_outcome(bool failed, std::string summary);
  void set_revision(std::function<Revision()> revision) { revision_ = std::move(revision); }
  void note_change(std::string address, std::string_view action);
  // Until the outcome is set, writes record the transaction as running. Then the state of a specification records it
  // even if nothing changed.
  void begin_transaction();
  // The id of the last transaction that was read or written; empty if there is none.
  std::string last_transaction() const { return log_.empty() ? std::string() : log_.back().id; }

  // Whether the last read found a file with something in it.
  bool found() const { return original_ != nullptr; }
  // Whether that was stored encrypted. With a fallback, the settings do not tell.
  bool found_encrypted() const { return found_encrypted_; }
  // Whether a state has the same contents as what was read, whatever its lineage and serial.
  bool same_contents(const State& state, StateSchemas& schemas) const;
  const std::string& read_path() const { return backend_.store->read_name(); }
  const std::string& write_path() const { return backend_.store->write_name(); }
  const StateCodec& codec() const { return *backend_.codec; }
  std::string encode(const State& state, StateSchemas& schemas) const;
  // What a file may hold of a state, or of a record of its journal: the text, encrypted if the state is.
  Result<std::string> sealed(std::string_view text, Cipher::Content content) const;
  bool is_encrypted() const { return backend_.cipher != nullptr; }
  bool keeps_journal_remotely() const { return has_journal() && is_remote() && !journals_->is_only_local(); }
  bool has_journal() const { return journals_ != nullptr; }
  // After a read: the name of a journal that nobody has recovered; empty if there is none.
  std::string pending_journal() const { return has_journal() ? journals_->pending() : std::string(); }
  void report_journal_warnings(Diagnostics& diags);

 private:
  std::optional<State> read_stored(Diagnostics& diags);
  bool store(StateStore::Contents contents, const std::string* previous, Diagnostics& diags);
  std::expected<JournalContents, std::string> open_journal(std::string_view text) const;
  std::expected<void, std::string> open_record(std::string& record) const;
  bool recover(State& state, Recovery recovery, std::vector<UnconfirmedObject>& unconfirmed, Diagnostics& diags);
  bool recover_from(const LeftJournal& left, State& state, Recovery recovery, std::vector<UnconfirmedObject>& unwritten,
                    Diagnostics& diags);
  bool record_recovery(State& state, const LeftJournal& left, const JournalContents& journal, bool changed,
                       Diagnostics& diags);
  std::vector<UnconfirmedObject> unconfirmed_of(State& state, const std::vector<UnconfirmedObject>& unwritten,
                                                Diagnostics& diags);
  std::expected<std::vector<UnconfirmedObject>, FileError> all_unconfirmed();
  // If the backend stores nothing beside the state, the next write includes them.
  void carry(const std::vector<UnconfirmedObject>& objects);
  ImportCandidate import_candidate(UnconfirmedObject object) const;
  bool unchanged(const State& state, StateSchemas& schemas) const;
  std::vector<Transaction> log_with_transaction(uint64_t serial);
  void note_edits(const State& state, StateSchemas& schemas);

  StateBackend backend_;
  std::unique_ptr<JournalStore> local_journals_;
  JournalStore* journals_ = nullptr;  // null: this state has none
  bool outdated_ = false;             // it is stored with another encryption than it should have
  bool found_encrypted_ = false;
  StateStore::Document original_;  // when it was read
  std::string lineage_;            // of the state that was read, or is to be written
  uint64_t serial_ = 0;            // of the state that was read
  bool backup_written_ = false;
  std::vector<Transaction> log_;            // as it is stored
  std::vector<UnconfirmedObject> carried_;  // in State::unconfirmed
  std::string operation_ = "apply";
  Transaction transaction_;             // without an id until it is written
  std::function<Revision()> revision_;  // may be empty
  bool takes_foreign_log_ = false;
  std::optional<std::chrono::steady_clock::time_point> lock_deadline_;  // once the lock was asked for
};

// "alice@host" of this process.
std::string user_at_host();

// Objects that are carried from one file to another have no values, so nobody asks for a schema.
class NoSchemas : public StateSchemas {
 public:
  const SchemaBlock* find(const StateResource& /*resource*/) override { return nullptr; }
};

}  // namespace pravo::runtime
