#include "runtime/backend/state_manager.h"

#include <ctime>
#include <thread>

#include <fmt/format.h>
#include <pwd.h>
#include <unistd.h>

#include "ir/diagnostics/remote.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/backend/lock_info.h"
#include "runtime/net/retry.h"
#include "runtime/support/digest.h"
#include "runtime/support/utc.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

std::string user_at_host() {
  // Looking a user up may ask a directory service.
  static const std::string who = [] {
    char host[256] = "localhost";
    ::gethostname(host, sizeof host - 1);
    const passwd* user = ::getpwuid(::geteuid());
    return fmt::format("{}@{}", user == nullptr ? std::to_string(::geteuid()) : user->pw_name, host);
  }();
  return who;
}

StateManager::StateManager(StateBackend backend) : backend_(std::move(backend)), journals_(backend_.store->journals()) {
  if (journals_ != nullptr || !backend_.store->local_files()) return;
  local_journals_ = local_journals(*backend_.store);
  journals_ = local_journals_.get();
}

bool StateManager::lock(std::string_view operation, std::chrono::milliseconds timeout, Diagnostics& diags,
                        const std::atomic<int>* stop) {
  set_operation(operation);
  const auto start = std::chrono::steady_clock::now();
  lock_deadline_ = start + timeout;
  LockInfo own;
  bool is_in_outage = false;
  for (unsigned attempt = 1;; ++attempt) {
    // A request whose reply was lost may have taken the lock, so the next one has the same id.
    if (!is_in_outage)
      own = {new_uuid(), std::string(operation), user_at_host(), format_utc(std::chrono::system_clock::now()),
             backend_.job};
    const auto [acquired, holder, error, may_be_ending] = backend_.lock->try_acquire(own);
    if (acquired) {
      if (holder.id.empty()) return true;
      auto report = diags.emit({}, diag::LockLeftBehind, write_path(), visible_line(holder.who),
                               visible_line(holder.created), visible_line(holder.operation));
      if (is_remote())
        report.note({},
                    visible_line(fmt::format("its lease has ended, so this run has taken over the lock; its last sign "
                                             "of life was at {}",
                                             holder.renewed)));
      if (is_remote() && !holder.job.empty()) report.note({}, visible_line("its CI job is " + holder.job));
      return true;
    }
    const auto now = std::chrono::steady_clock::now();
    const bool is_stopped = stop != nullptr && *stop > 0;
    is_in_outage = attempt > 1 && is_remote() && error.code == EAGAIN && now < *lock_deadline_ && !is_stopped;
    if (error.code != 0 && !is_in_outage) {
      auto report = diags.emit({}, diag::StateLockFailed, error.what);
      if (is_remote()) return false;
      const bool read_only = error.code == EACCES || error.code == EPERM || error.code == EROFS;
      if (read_only && operation == "OperationTypePlan")
        report.help("`pravoc plan -lock=false` does not lock the state and needs no write access");
      else if (read_only)
        report.help("this command writes the state, so it needs write access to the state file and its directory");
      else if (error.code == ENOSPC || error.code == EDQUOT)
        report.help("free some space first: the state could not be written either");
      else
        report.help(
            "if the file system does not support locks, pass `-lock=false` and make sure that no other run changes the "
            "state");
      return false;
    }
    const auto deadline = may_be_ending ? std::max(*lock_deadline_, start + kLongestWaitForLease) : *lock_deadline_;
    if (now >= deadline || is_stopped) {
      auto report = diags.emit({}, diag::StateLocked, write_path());
      if (!holder.id.empty() || is_remote()) note_holder(report, holder);
      if (!holder.id.empty() && is_remote())
        report.help(
            "wait for that run to finish, or pass `-lock-timeout`; if the run is dead, pass the id to `pravoc "
            "force-unlock`");
      return false;
    }
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - now);
    const remote::RetryPolicy waiting{.longest_pause =
                                          std::min(std::chrono::milliseconds(is_remote() ? 1500 : 200), left)};
    waiting.pause(attempt);
  }
}

bool StateManager::is_sole_writer(bool has_effects, Diagnostics& diags) {
  if (!is_remote()) return true;
  // A store that ignores conditions grants the lock to two runs that ask together, and keeps that of the later one.
  std::thread reader([this] { backend_.lock->read_back(); });
  const bool is_as_read = backend_.store->is_as_read(has_effects, diags);
  reader.join();
  return is_as_read;
}

std::string StateManager::encode(const State& state, StateSchemas& schemas) const {
  return whole_text([&](TextSink sink) { codec().encode(state, schemas, sink); });
}

Result<std::string> StateManager::sealed(std::string_view text, Cipher::Content content) const {
  if (backend_.cipher == nullptr) return std::string(text);
  return backend_.cipher->seal(text, content);
}

bool StateManager::store(StateStore::Contents contents, const std::string* previous, Diagnostics& diags) {
  if (backend_.cipher == nullptr) return backend_.store->write(contents, previous, diags);
  const Result<std::string> document =
      sealed(whole_text([&](TextSink sink) { contents(sink); }), Cipher::Content::State);
  // The backup too, also where it was read as plain text.
  const Result<std::string> backup = previous == nullptr ? std::string() : sealed(*previous, Cipher::Content::State);
  if (!document.ok() || !backup.ok()) {
    diags.emit({}, diag::EncryptionFailed, write_path(), (document.ok() ? backup : document).error().message);
    return false;
  }
  auto text = [&](TextSink file) {
    file(*document);
    return sha256_hex(*document);
  };
  return backend_.store->write(text, previous == nullptr ? nullptr : &*backup, diags);
}

std::optional<State> StateManager::read_stored(Diagnostics& diags) {
  std::optional<StateStore::Document> document = backend_.store->read(diags);
  if (!document) return std::nullopt;
  outdated_ = false;
  found_encrypted_ = *document && looks_encrypted(**document);
  if (*document && backend_.cipher != nullptr) {
    Result<Cipher::Opened> opened = backend_.cipher->open(**document);
    if (!opened.ok()) {
      diags.emit({}, diag::DecryptionFailed, read_path(), opened.error().message);
      return std::nullopt;
    }
    outdated_ = opened->outdated;
    *document = std::make_shared<const std::string>(std::move(opened->text));
  } else if (found_encrypted_) {
    diags.emit({}, diag::DecryptionFailed, read_path(), "it is encrypted, and no encryption is configured");
    return std::nullopt;
  }
  std::optional<State> state = codec().decode(*document ? std::string_view(**document) : "", read_path(), diags);
  if (!state) return std::nullopt;
  original_ = std::move(*document);
  backup_written_ = false;
  lineage_ = state->lineage;
  serial_ = state->serial;
  log_ = state->transactions;
  carried_ = parse_unconfirmed(state->unconfirmed);
  transaction_ = {};
  return state;
}

std::optional<State> StateManager::read(Diagnostics& diags, Recovery recovery,
                                        std::vector<ImportCandidate>* candidates) {
  std::optional<State> state = read_stored(diags);
  while (state && has_journal() && (recovery == Recovery::InMemory || recovery == Recovery::Written) &&
         journals_->await_leases(lock_deadline_.value_or(std::chrono::steady_clock::time_point())))
    state = read_stored(diags);
  std::vector<UnconfirmedObject> unconfirmed;
  if (!state || !recover(*state, recovery, unconfirmed, diags)) return std::nullopt;
  for (UnconfirmedObject& object : unconfirmed) {
    if (candidates != nullptr)
      candidates->push_back(import_candidate(std::move(object)));
    else
      report_unconfirmed(object, *state, diags);
  }
  return state;
}

std::expected<std::unique_ptr<Journal>, FileError> StateManager::begin_journal(Diagnostics& warnings) {
  if (lineage_.empty()) lineage_ = new_uuid();
  JournalHeader header;
  header.lineage = lineage_;
  header.serial = serial_;
  if (original_) header.digest = sha256_hex(*original_);
  header.who = user_at_host();
  header.job = backend_.job;
  header.begun = format_utc(std::chrono::system_clock::now());
  return journals_->create(header, warnings);
}

void StateManager::report_journal_warnings(Diagnostics& diags) {
  if (has_journal()) journals_->report(diags);
}

bool StateManager::unchanged(const State& state, StateSchemas& schemas) const {
  if (!original_) return state.empty() && state.checks.empty() && state.unconfirmed.empty();
  if (encode(state, schemas) == *original_) return true;
  // Another program may have written the same state in other words.
  Diagnostics ignored;
  std::optional<State> before = codec().decode(*original_, read_path(), ignored);
  return before && encode(*before, schemas) == encode(state, schemas);
}

bool StateManager::write(State& state, StateSchemas& schemas, bool changed, Diagnostics& diags, Journal* journal) {
  state.transactions = log_;
  state.unconfirmed = format_unconfirmed(carried_);
  // An apply that changes nothing is logged under the same serial, so that saved plans stay valid.
  const bool only_logs = !changed && !outdated_ && unchanged(state, schemas);
  // The next step of a pipeline reads the file of -state-out, so it is always written.
  if (only_logs && read_path() == write_path() && (!codec().has_transactions() || transaction_.status.empty()))
    return true;
  const uint64_t serial_before = state.serial;
  if (lineage_.empty()) lineage_ = state.lineage.empty() ? new_uuid() : state.lineage;
  if (state.lineage.empty()) state.lineage = lineage_;
  if (const std::string pending = journal == nullptr ? pending_journal() : ""; !pending.empty()) {
    diags.emit({}, diag::JournalPending, pending);
    return false;
  }
  if (!only_logs) ++state.serial;
  if (transaction_.status.empty() && !takes_foreign_log_) note_edits(state, schemas);
  if (codec().has_transactions() || !(only_logs || takes_foreign_log_))
    state.transactions = log_with_transaction(state.serial);
  state.terraform_version = kTerraformVersion;
  JournalRecord record;
  record.kind = JournalRecord::Kind::Checkpoint;
  record.serial = state.serial;
  // Without these records a recovery finds out all the same that the state has everything; it only takes longer.
  auto text = [&](TextSink file) {
    Sha256 hash;
    codec().encode(state, schemas, [&](std::string_view part) {
      hash.add(part);
      file(part);
    });
    record.digest = hash.finish_hex();
    if (journal == nullptr) return record.digest;
    std::ignore = journal->append(record);
    journal->complete_mirror();
    return record.digest;
  };
  if (!store(text, backup_written_ || only_logs ? nullptr : original_.get(), diags)) {
    state.serial = serial_before;
    return false;
  }
  record.stored = true;
  if (journal != nullptr) std::ignore = journal->append(record);
  backup_written_ |= !only_logs;
  outdated_ = false;
  log_ = state.transactions;
  return true;
}

bool StateManager::same_contents(const State& state, StateSchemas& schemas) const {
  if (!original_) return false;
  Diagnostics ignored;
  std::optional<State> before = codec().decode(*original_, read_path(), ignored);
  if (!before) return false;
  State other = state.clone();
  other.lineage = before->lineage;
  other.serial = before->serial;
  other.unconfirmed = before->unconfirmed;
  other.transactions = before->transactions;
  other.terraform_version = before->terraform_version = kTerraformVersion;
  // Terraform drops these records without raising the serial.
  for (State* side : {&*before, &other}) {
    side->applies = {};
    side->clear_deployment_marks();
    for (auto& [name, output] : side->outputs) output.hidden.clear();
    side->for_each([](StateResource& resource) {
      for (StateInstance& instance : resource.instances) {
        if (instance.current) instance.current->hidden = instance.current->write_only = "";
        for (auto& [key, object] : instance.deposed) object.hidden = object.write_only = "";
      }
    });
  }
  return encode(*before, schemas) == encode(other, schemas);
}

bool StateManager::replace(State& state, StateSchemas& schemas, Diagnostics& diags, Journal* journal) {
  const bool same = same_contents(state, schemas);
  carry(parse_unconfirmed(state.unconfirmed));
  takes_foreign_log_ = !found();
  if (takes_foreign_log_) log_ = state.transactions;
  // A serial that was used before would make a saved plan of that other state look current.
  if (!same && state.lineage == lineage_) state.serial = std::max(state.serial, serial_);
  // write() counts one on.
  if (same || !found()) --state.serial;
  if (same) backup_written_ = true;  // there is nothing to keep
  return write(state, schemas, true, diags, journal);
}

}  // namespace pravo::runtime
