// The writer that keeps a journal beside the state file while a run changes things, and writes the file at intervals
// and at the end.
#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdlib>
#include <map>
#include <utility>

#include <fmt/format.h>
#include <unistd.h>

#include "ir/diagnostics/remote.h"
#include "ir/diagnostics/runtime.h"
#include "ir/program/language_traits.h"
#include "runtime/backend/checkpoint_schedule.h"
#include "runtime/backend/journal.h"
#include "runtime/backend/state_manager.h"
#include "runtime/backend/state_writer.h"
#include "runtime/support/digest.h"
#include "runtime/support/utc.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

class JournalWriter : public StateWriter {
 public:
  JournalWriter(StateManager& file, StateSchemas& schemas, Environment environment, std::set<std::string> settled)
      : file_(file), schemas_(schemas), environment_(std::move(environment)), settled_(std::move(settled)) {
    file_.settle_with_next_write(settled_);
  }

  bool start(bool has_effects, Diagnostics& diags) override {
    // A key that cannot be had must stop the run before there is something to record.
    if (!seal("{}", Cipher::Content::Other, diags)) return false;
    if ((!file_.has_journal() || begin_journal(has_effects, diags)) && file_.is_sole_writer(has_effects, diags) &&
        holds_lock(diags))
      return true;
    if (journal_ != nullptr) std::exchange(journal_, nullptr)->remove();
    return false;
  }

  std::optional<Ticket> intent(const InstanceAddress& address, std::string_view deposed, Action action,
                               const PlannedName& name, Diagnostics& diags) override {
    if (!holds_lock(diags)) return std::nullopt;
    if (journal_ == nullptr) return 0;
    // The state has the imports by now, and a kill must not bring back what the plan has proved absent.
    if (!forget_settled(diags)) return std::nullopt;
    JournalRecord record = record_of(JournalRecord::Kind::Intent, address, deposed, action);
    record.time = format_utc(std::chrono::system_clock::now());
    record.name = name;
    if (!append(record, diags)) return std::nullopt;
    if (action == Action::Create) begun_[record.address] = {record.time, name};
    return journal_->position();
  }

  bool durable(Ticket ticket) override {
    // The upload may have taken longer than the lease allows.
    if (journal_ == nullptr || journal_->wait_durable(ticket)) return !file_.has_lost_lock();
    lost_ = true;
    return false;
  }

  bool unconfirmed(const InstanceAddress& address, Diagnostics& diags) override {
    const std::string text = address.to_string();
    const auto& [time, name] = begun_[text];
    return file_.remember_unconfirmed({text, time, "", "", "", name}, diags);
  }

  bool result(const InstanceAddress& address, std::string_view deposed, Action action, const State& state,
              Diagnostics& diags) override {
    schedule_.add_result(std::chrono::steady_clock::now());
    // A change set may continue on another machine, where only the state can tell that this is done.
    if (action == Action::Create && !state.applies.deployment.id.empty() && file_.is_remote() &&
        (journal_ == nullptr || !journal_->has_mirror()))
      schedule_.expedite();
    if (action != Action::Create || state.find(address) != nullptr)
      note_change(address, action == Action::Create ? "create" : action == Action::Delete ? "delete" : "update");
    if (journal_ == nullptr) return true;
    JournalRecord record = record_of(JournalRecord::Kind::Result, address, deposed, action);
    begun_.erase(record.address);
    const StateResource* resource = state.find(address.resource);
    const StateInstance* instance = resource == nullptr ? nullptr : resource->find(address.key);
    if (instance != nullptr && !instance->empty()) {
      std::optional<std::string> text =
          seal(file_.codec().encode_instance(*resource, *instance, schemas_), Cipher::Content::Other, diags);
      if (!text) return false;
      record.resource = std::move(*text);
    }
    if (!append(record, diags)) return false;
    if (lost_ && !std::exchange(failed_, true)) diags.emit({}, diag::JournalWriteFailed, journal_->sync_failure());
    return holds_lock(diags) && !failed_;
  }

  bool write_now(State& state, Diagnostics& diags) override {
    state.compact();
    return file_.write(state, schemas_, true, diags, journal_.get());
  }

  bool checkpoint(State& state) override {
    auto now = std::chrono::steady_clock::now();
    if (!holds_lock(checkpoint_failures_)) return false;
    // An operation without an intent waits for no upload, so nothing else would tell it that they fail.
    if (const std::string why = journal_ == nullptr ? "" : journal_->sync_failure(); !why.empty()) {
      if (!std::exchange(failed_, true)) checkpoint_failures_.emit({}, diag::JournalWriteFailed, why);
      return false;
    }
    if (!schedule_.is_due(now, is_worth_an_upload())) return true;
    schedule_.begin_write(now);
    state.compact();
    // The end will tell whether it matters: until then the journal has everything.
    if (!file_.write(state, schemas_, true, checkpoint_failures_, journal_.get())) return false;
    schedule_.end_write(std::chrono::steady_clock::now());
    checkpoint_position_ = journal_ == nullptr ? 0 : journal_->position();
    return true;
  }

  bool checkpoint_for_command(State& state) override {
    if (!file_.is_remote() || schedule_.is_expedited()) schedule_.hurry();
    return checkpoint(state);
  }

  bool holds_lock(Diagnostics& diags) override {
    if (!file_.has_lost_lock()) return true;
    if (std::exchange(told_lost_lock_, true)) return false;
    auto report = diags.emit({}, diag::StateLockLost, file_.write_path());
    if (file_.has_lapsed())
      report.note({}, "it did not renew its lease in time: the backend was out of reach, or the process was suspended");
    return false;
  }

  bool has_lease() const override { return file_.is_remote(); }
  Standing standing() const override { return file_.standing(); }

  void note_change(const InstanceAddress& address, std::string_view action) override {
    file_.note_change(address.to_string(), action);
  }

  void begin_transaction() override { file_.begin_transaction(); }
  void set_outcome(bool failed, const std::string& summary) override { file_.set_outcome(failed, summary); }

  bool finish(State& state, bool changed, Diagnostics& diags) override {
    const bool written = file_.write(state, schemas_, changed, diags, journal_.get());
    if (written && journal_ != nullptr) journal_->remove();
    if (written) forget_settled(diags);
    file_.report_journal_warnings(diags);
    if (written) {
      const bool whole = !checkpoint_failures_.has_errors();
      diags.append(std::move(checkpoint_failures_));
      return whole;
    }
    if (changed) save_elsewhere(state, diags);
    return false;
  }

 private:
  // Of two runs that no lock keeps apart, each shows its journal before it looks for another, so one sees the other.
  bool begin_journal(bool is_announced, Diagnostics& diags) {
    const auto begun = file_.begin_journal(diags).and_then([&](std::unique_ptr<Journal> journal) {
      journal_ = std::move(journal);
      return is_announced ? journal_->announce() : std::expected<void, FileError>();
    });
    if (begun) return true;
    const FileError& error = begun.error();
    auto report = diags.emit({}, diag::JournalWriteFailed, error.what);
    report.note({}, "nothing was changed");
    if (file_.is_remote() && (error.code == EROFS || error.code == EACCES))
      report.help("make that directory writable, or set XDG_STATE_HOME or TMPDIR to a writable one");
    return false;
  }

  bool forget_settled(Diagnostics& diags) {
    const std::set<std::string> keys = std::exchange(settled_, {});
    const auto is_settled = [&](const UnconfirmedObject& one) { return keys.contains(one.key()); };
    return keys.empty() || file_.forget_unconfirmed(is_settled, diags).has_value();
  }

  // A growing state that was uploaded at fixed intervals would cost the square of its size. A remote journal has what
  // is left out, so there each upload waits for a quarter more changes than the run had made before the last one.
  bool is_worth_an_upload() const {
    return journal_ == nullptr || !journal_->has_mirror() || journal_->position() >= checkpoint_position_ / 4 * 5;
  }

  std::optional<std::string> seal(std::string text, Cipher::Content content, Diagnostics& diags) {
    if (!file_.is_encrypted()) return text;
    Result<std::string> sealed = file_.sealed(text, content);
    if (sealed.ok()) return std::move(*sealed);
    diags.emit({}, diag::EncryptionFailed, file_.write_path(), sealed.error().message);
    return std::nullopt;
  }

  static JournalRecord record_of(JournalRecord::Kind kind, const InstanceAddress& address, std::string_view deposed,
                                 Action action) {
    JournalRecord record;
    record.kind = kind;
    record.address = address.to_string();
    record.deposed = deposed;
    record.action = action;
    return record;
  }

  bool append(const JournalRecord& record, Diagnostics& diags) {
    const auto appended = journal_->append(record);
    if (appended) return true;
    // Once is enough: on a full disk every result that is still to come has the same fate.
    if (!std::exchange(failed_, true)) diags.emit({}, diag::JournalWriteFailed, appended.error().what);
    return false;
  }

  // What was done must not be forgotten. Nothing is written over: an older file of this name may hold what nobody has
  // put in its place yet.
  void save_elsewhere(State& state, Diagnostics& diags) {
    ++state.serial;
    std::string text = file_.encode(state, schemas_);
    --state.serial;
    const std::optional<std::string> stored = seal(text, Cipher::Content::State, diags);
    if (!stored) return;
    std::string first_error;
    const std::string_view suffix = traits_of(file_.codec().addresses()).state_extension;
    for (const std::string& directory : {std::string(), environment_.get("TMPDIR", "/tmp") + "/"}) {
      std::string path = environment_.resolve(fmt::format("{}errored.{}", directory, suffix));
      for (unsigned i = 2; ::access(path.c_str(), F_OK) == 0; ++i)
        path = environment_.resolve(fmt::format("{}errored-{}.{}", directory, i, suffix));
      const auto written = write_file_atomic(path, *stored);
      if (written) {
        // Whoever puts it in the place of the state has everything that the journal has.
        if (journal_ != nullptr) {
          JournalRecord record;
          record.kind = JournalRecord::Kind::Checkpoint;
          record.serial = state.serial + 1;
          record.digest = sha256_hex(text);
          std::ignore = journal_->append(record);
        }
        const bool has_successor = std::ranges::any_of(diags.all(), [](const Diagnostic& d) {
          return d.kind == diag::StateReplaced.kind || d.kind == diag::StateLockLost.kind;
        });
        auto report = diags.emit({}, diag::StateSavedElsewhere, shell_word(path));
        if (has_successor && file_.is_remote() && journal_ != nullptr)
          report.help(
              "do not push it, which would undo the other run; once that has finished, `pravoc apply` in this "
              "directory recovers the journal");
        return;
      }
      if (first_error.empty()) first_error = written.error().what;
    }
    auto report = diags.emit({}, diag::StateWriteFailed, first_error);
    if (journal_ != nullptr)
      report.note({}, fmt::format("completed changes are recorded in `{}`; the next `pravoc apply` recovers them",
                                  journal_->path()));
  }

  StateManager& file_;
  StateSchemas& schemas_;
  Environment environment_;
  std::set<std::string> settled_;
  std::unique_ptr<Journal> journal_;
  std::map<std::string, std::pair<std::string, PlannedName>> begun_;  // creates under way, by address: time and name
  bool failed_ = false;
  std::atomic<bool> lost_ = false;  // an intent did not reach the disk
  Diagnostics checkpoint_failures_;
  CheckpointSchedule schedule_{std::chrono::steady_clock::now(), file_.is_remote()
                                                                     ? CheckpointSchedule::kRemoteInterval
                                                                     : CheckpointSchedule::kLocalInterval};
  uint64_t checkpoint_position_ = 0;
  bool told_lost_lock_ = false;
};

}  // namespace

std::unique_ptr<StateWriter> make_state_writer(StateManager& file, StateSchemas& schemas,
                                               const Environment& environment, std::set<std::string> settled) {
  return std::make_unique<JournalWriter>(file, schemas, environment, std::move(settled));
}

}  // namespace pravo::runtime
