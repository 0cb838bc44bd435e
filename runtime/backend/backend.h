// The parts of a state backend. StateManager builds serials, lineage, backups and recovery on top of them.
#pragma once

#include <chrono>
#include <memory>
#include <optional>
#include <string>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "runtime/state/codec.h"
#include "runtime/support/cipher.h"
#include "runtime/support/file_io.h"
#include "runtime/support/standing.h"

namespace pravo::runtime {

class JournalStore;

// Stores one document, whatever its format.
class StateStore {
 public:
  using Document = std::shared_ptr<const std::string>;  // null: there is none
  // Streams a document and returns its SHA-256 in hex.
  using Contents = llvm::function_ref<std::string(TextSink)>;
  // Where the journal and the list of unconfirmed objects are kept.
  struct LocalFiles {
    std::string prefix;
    mode_t mode = 0600;
  };

  virtual ~StateStore() = default;

  // For messages. They differ with -state-out.
  virtual const std::string& read_name() const = 0;
  virtual const std::string& write_name() const = 0;

  // Nothing, after an error. A failure is never reported as an absent document.
  virtual std::optional<Document> read(Diagnostics& diags) = 0;
  // Replaces the document atomically, on condition that it is still the one that this object last read or wrote;
  // otherwise the error is `state-replaced`. A store that keeps backups first saves `previous`, unless that is null.
  virtual bool write(Contents contents, const std::string* previous, Diagnostics& diags) = 0;

  // Before the first change. False, after an error: a run that no lock keeps out has begun or ended since the read.
  virtual bool is_as_read(bool /*has_effects*/, Diagnostics& /*diags*/) { return true; }

  // Nothing if this store has no journal.
  virtual std::optional<LocalFiles> local_files() const { return std::nullopt; }
  // Of a store that keeps them elsewhere than in `local_files()`.
  virtual JournalStore* journals() { return nullptr; }
  // Whether a write is an upload.
  virtual bool is_remote() const { return false; }
  // Deletes a remote state with its journals. A local one is deleted with the directory of its workspace.
  virtual bool remove(Diagnostics& /*diags*/) { return true; }
  // Removes the temporary files of a run that was killed while it wrote.
  virtual void remove_temporary_files() {}
};

// What a lock says of its holder.
struct LockInfo {
  std::string id;
  std::string operation;  // "OperationTypePlan", "OperationTypeApply"
  std::string who;        // user@host
  std::string created;    // RFC 3339
  std::string job{};      // the address of its CI job
  std::string lease{};    // as remote::LeaseName; only pravoc writes one
  std::string renewed{};  // the time of its last sign of life, by its own clock; a lock does not store it
};

// For the sign of life of another run, whatever `-lock-timeout` says.
inline constexpr std::chrono::minutes kLongestWaitForLease{2};

// Excludes other runs. It is released when the object is destroyed.
class StateLock {
 public:
  struct Attempt {
    bool acquired = false;
    LockInfo other;   // the current holder; if `acquired`, one that died without releasing it. The id may be empty
    FileError error;  // the lock does not work; EAGAIN if its store is out of reach for now
    bool may_be_ending = false;  // the holder has a lease, and has not been seen to renew it
  };

  virtual ~StateLock() = default;
  // Does not wait.
  virtual Attempt try_acquire(const LockInfo& info) = 0;
  // Does nothing if this object does not hold it.
  virtual void release() = 0;
  // The other run that holds it now, if any.
  virtual std::optional<LockInfo> holder() const = 0;

  // The rest is for remote locks, which may outlive their holder or be taken from it.
  virtual bool is_lost() const { return false; }
  // Whether it counts as lost because its lease was not renewed in time.
  virtual bool has_lapsed() const { return false; }
  // For any thread.
  virtual Standing standing() const { return Standing::Secure; }
  // This run has applied the whole configuration, so a lock that it has taken over need not keep Terraform out.
  virtual void settle_takeover() {}
  // Asks the store now whether the lock is lost.
  virtual void read_back() {}
  // As release(). False, after an error, if the lock may still be there.
  virtual bool release_or_report(Diagnostics& /*diags*/) {
    release();
    return true;
  }
  // False, after an error.
  virtual bool force_unlock(const std::string& /*id*/, Diagnostics& /*diags*/) { return false; }
};

struct StateBackend {
  std::unique_ptr<StateLock> lock;  // outlives the store, which may refer to it
  std::unique_ptr<StateStore> store;
  const StateCodec* codec = &state_v4_codec();
  std::shared_ptr<const Cipher> cipher = nullptr;  // null: the state is not encrypted
  std::string job{};                               // the address of this run's CI job
  std::string actor{};                             // who has started that job
};

}  // namespace pravo::runtime
