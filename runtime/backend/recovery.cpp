// What a killed run did, from its journal into the state (docs/reference/state.md).
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <unistd.h>

#include "ir/diagnostics/remote.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/backend/lock_info.h"
#include "runtime/backend/state_manager.h"
#include "runtime/backend/unconfirmed.h"
#include "runtime/state/object_id.h"
#include "runtime/support/digest.h"

namespace pravo::runtime {

namespace {

using RecordKind = JournalRecord::Kind;

constexpr size_t kNowhere = SIZE_MAX;
constexpr size_t kMostNotes = 20;

// Where the records begin that a state with this digest does not have; kNowhere: it is none of those that the journal
// knows.
size_t first_missing(const JournalContents& journal, const std::string& digest) {
  size_t start = journal.header.digest == digest ? 0 : kNowhere;
  for (size_t i = 0; i < journal.records.size(); ++i)
    if (journal.records[i].kind == RecordKind::Checkpoint && journal.records[i].digest == digest) start = i + 1;
  return start;
}

// Where the records begin that nobody can have seen who went on with the state: those after the last state that the run
// wrote before. Who saw an object may have taken it out on purpose, and it must not come back. A run that is
// killed while it writes leaves a checkpoint of a state that nobody has seen, so only confirmed ones count.
size_t first_unseen(const JournalContents& journal, uint64_t serial) {
  size_t start = 0;
  for (size_t i = 0; i < journal.records.size(); ++i)
    if (journal.records[i].stored && journal.records[i].serial < serial) start = i + 1;
  return start;
}

// What is known of each instance at the end.
using Results = std::map<std::string, const JournalRecord*>;

Results last_results(const JournalContents& journal, size_t start) {
  Results out;
  for (size_t i = start; i < journal.records.size(); ++i)
    if (journal.records[i].kind == RecordKind::Result) out[journal.records[i].address] = &journal.records[i];
  return out;
}

// Changes that were begun and of which nobody knows how they ended.
std::vector<const JournalRecord*> open_intents(const JournalContents& journal) {
  std::map<std::pair<std::string, std::string>, const JournalRecord*> open;
  for (const JournalRecord& record : journal.records) {
    if (record.kind == RecordKind::Intent) open[{record.address, record.deposed}] = &record;
    if (record.kind == RecordKind::Result) open.erase({record.address, record.deposed});
  }
  std::vector<const JournalRecord*> out;
  for (const auto& [key, record] : open) out.push_back(record);
  return out;
}

std::string_view past(Action action) {
  switch (action) {
    case Action::Create:
    case Action::DeleteThenCreate:
    case Action::CreateThenDelete:
    case Action::ForgetThenCreate:
      return "created";
    case Action::Delete:
      return "destroyed";
    case Action::Update:
      return "changed";
    case Action::Read:
    case Action::NoOp:
    case Action::Forget:
      return "recorded";
  }
  PRAVOC_UNREACHABLE();
}

std::string label(const JournalRecord& record) {
  return record.deposed.empty() ? fmt::format("`{}`", record.address)
                                : fmt::format("`{}` (deposed object {})", record.address, record.deposed);
}

// " [id=i-123]", by which people find an object; empty where it has none that may be shown.
std::string id_text(const InstanceObject& object) {
  std::string id = id_in_file(object);
  return id.empty() ? "" : fmt::format(" [id={}]", id);
}

// Notes, a line each; of many only the first.
class Notes {
 public:
  explicit Notes(Diagnostics::Builder& builder) : builder_(builder) {}
  void add(std::string text) {
    if (++count_ <= kMostNotes) builder_.note({}, std::move(text));
  }
  void end() {
    if (count_ > kMostNotes) builder_.note({}, fmt::format("and {} more", count_ - kMostNotes));
  }

 private:
  Diagnostics::Builder& builder_;
  size_t count_ = 0;
};

// Puts the results into a state. What it has already is left alone.
class Replay {
 public:
  Replay(const StateCodec& codec, State& state, const Results& results)
      : codec_(codec), state_(state), results_(results) {}

  // The error says why a result is damaged.
  std::expected<void, std::string> read() {
    std::vector<std::string_view> texts;
    for (const auto& [address, record] : results_)
      if (!record->resource.empty()) texts.push_back(record->resource);
    std::expected<State, std::string> recorded = codec_.decode_instances(texts);
    if (!recorded) return std::unexpected(recorded.error());
    recorded_ = std::move(*recorded);
    for (const auto& [address, record] : results_) {
      std::optional<InstanceAddress> where = codec_.addresses().parse_instance(address);
      if (!where || (!record->resource.empty() && recorded_.find(*where) == nullptr))
        return std::unexpected(fmt::format("its record of `{}` is invalid", address));
      if (!has(*where)) missing_.emplace_back(std::move(*where), record);
    }
    return {};
  }

  // For a state that somebody else has written since. Nothing is added to it: only a plan can tell that an object was
  // not renamed or superseded. What was created and is not in the state moves to beside(). The next refresh finds what
  // was changed or destroyed.
  void yield_to_state(const JournalContents& journal, size_t start) {
    std::set<std::string> created;
    for (size_t i = 0; i < journal.records.size(); ++i) {
      const JournalRecord& record = journal.records[i];
      if (record.kind == RecordKind::Intent) real_[record.address] = record.name.facts;
      if (i >= start && record.kind == RecordKind::Result && record.action == Action::Create)
        created.insert(record.address);
    }
    const ObjectsById known(state_);
    for (const auto& [where, record] : std::exchange(missing_, {})) {
      const StateInstance* instance = recorded_.find(where);
      if (instance == nullptr || !instance->current || !created.contains(record->address)) continue;
      if (known.find(recorded_.find(where.resource)->address.type, *instance->current) ==
          ObjectsById::Match::SameObject)
        continue;
      if (is_real(*record) || state_.find(where) == nullptr)
        beside_.emplace_back(where, record);
      else
        doubled_.emplace_back(where, record);
    }
  }
  // Whether it is about something that exists outside the state.
  bool is_real(const JournalRecord& record) const { return real_.contains(record.address); }
  CreateFacts facts_of(const JournalRecord& record) const {
    return is_real(record) ? real_.at(record.address) : CreateFacts();
  }
  bool lacks_real_objects() const {
    return std::ranges::any_of(beside_, [&](const auto& one) { return is_real(*one.second); });
  }
  void forget_beside() { beside_.clear(); }

  void carry_out() {
    for (auto& [where, record] : missing_) {
      const StateResource* source = recorded_.find(where.resource);
      const StateInstance* now = source == nullptr ? nullptr : source->find(where.key);
      if (now != nullptr) {
        StateResource& resource = state_.get(where.resource, source->provider);
        resource.provider = source->provider;
        // The address of a specification's resource lacks its type and mode.
        resource.address = source->address;
        resource.get(where.key) = *now;
      } else if (StateResource* resource = state_.find(where.resource)) {
        if (StateInstance* gone = resource->find(where.key)) {
          gone->current.reset();
          gone->deposed.clear();
        }
      }
    }
    state_.compact();
  }

  using Missing = std::vector<std::pair<InstanceAddress, const JournalRecord*>>;
  const Missing& missing() const { return missing_; }
  const Missing& beside() const { return beside_; }
  // Objects that exist only in a state, and whose address has another one. Their provisioners have run twice.
  const Missing& doubled() const { return doubled_; }
  const StateInstance* recorded(const InstanceAddress& where) const { return recorded_.find(where); }
  // Of what the journal has at an address, as id_text().
  std::string id_of(const InstanceAddress& where) const {
    const StateInstance* recorded = recorded_.find(where);
    return recorded != nullptr && recorded->current ? id_text(*recorded->current) : std::string();
  }

 private:
  // Whether the state says of an instance what the journal does.
  bool has(const InstanceAddress& where) {
    const StateInstance* now = recorded_.find(where);
    const StateInstance* before = state_.find(where);
    if (now == nullptr || before == nullptr) return now == before;
    return codec_.encode_instance(*recorded_.find(where.resource), *now, schemas_) ==
           codec_.encode_instance(*state_.find(where.resource), *before, schemas_);
  }

  const StateCodec& codec_;
  State& state_;
  const Results& results_;
  State recorded_;
  NoSchemas schemas_;
  Missing missing_;
  Missing beside_;
  Missing doubled_;
  std::map<std::string, CreateFacts> real_;  // by address, of what exists outside the state: it has intents
};

}  // namespace

std::expected<void, std::string> StateManager::open_record(std::string& record) const {
  if (record.empty() || (backend_.cipher == nullptr && !looks_encrypted(record))) return {};
  Result<Cipher::Opened> opened = backend_.cipher != nullptr
                                      ? backend_.cipher->open(record)
                                      : fail(EvalErrorKind::Value, "no encryption is configured");
  if (!opened.ok()) return std::unexpected("it cannot be decrypted: " + opened.error().message);
  record = std::move(opened->text);
  return {};
}

std::expected<JournalContents, std::string> StateManager::open_journal(std::string_view text) const {
  std::expected<JournalContents, std::string> journal = parse_journal(text);
  for (size_t i = 0; journal && i < journal->records.size(); ++i)
    if (const auto opened = open_record(journal->records[i].resource); !opened) return std::unexpected(opened.error());
  return journal;
}

std::unique_ptr<Journal> StateManager::journal_within(const State& state) {
  if (!has_journal()) return nullptr;
  const std::vector<LeftJournal> left = journals_->find(true).value_or({});
  if (left.size() != 1) return nullptr;
  const auto journal = open_journal(left[0].text);
  if (!journal || journal->header.lineage.empty()) return nullptr;
  Results results = last_results(*journal, 0);
  State compared = state.clone();
  Replay replay(codec(), compared, results);
  if (!replay.read() || !replay.missing().empty()) return nullptr;
  return journals_->reopen(left[0], journal->length).value_or(nullptr);
}

bool StateManager::recover(State& state, Recovery recovery, std::vector<UnconfirmedObject>& unconfirmed,
                           Diagnostics& diags) {
  if (!has_journal() || recovery == Recovery::Needless) return true;
  const auto found = journals_->find(recovery != Recovery::None);
  if (!found) {
    diags.emit({}, diag::StateUnreadable, found.error().what);
    return recovery == Recovery::None;
  }
  const std::vector<LeftJournal>& journals = *found;
  if (const auto alive = std::ranges::find_if(journals, &LeftJournal::alive); alive != journals.end()) {
    // Only who went past the lock of the state comes here, or has another lock than that run, or none.
    if (recovery != Recovery::Written && (!lock_deadline_ || alive->run.id.empty())) return true;
    auto report = diags.emit({}, diag::StateLocked, write_path());
    report.help(
        "wait for that run to finish: two runs cannot change the same state concurrently, even with locking disabled");
    note_holder(report, alive->run);
    report.note({}, fmt::format("that run is writing `{}`", alive->name));
    return false;
  }
  if (recovery == Recovery::None) {
    for (const LeftJournal& left : journals) diags.emit({}, diag::JournalLeft, left.name);
    return true;
  }
  std::vector<UnconfirmedObject> unwritten;
  for (const LeftJournal& left : journals)
    if (!recover_from(left, state, recovery, unwritten, diags)) return false;
  unconfirmed = unconfirmed_of(state, unwritten, diags);
  for (const std::string& why : journals_->take_unreadable()) diags.emit({}, diag::JournalUnreadable, why);
  return true;
}

// `unwritten` gets the unconfirmed objects that are not stored, since the recovery is not.
bool StateManager::recover_from(const LeftJournal& left, State& state, Recovery recovery,
                                std::vector<UnconfirmedObject>& unwritten, Diagnostics& diags) {
  std::expected<JournalContents, std::string> journal = open_journal(left.text);
  if (!journal) {
    diags.emit({}, diag::JournalDamaged, left.name, journal.error());
    return false;
  }
  // Killed before anything was begun.
  if (journal->header.lineage.empty())
    return recovery != Recovery::Written || record_recovery(state, left, *journal, false, diags);

  size_t start = first_missing(*journal, original_ ? sha256_hex(*original_) : std::string());
  const bool known = start != kNowhere;
  // The run left no state, so the next program had to start a lineage of its own for the same objects.
  const bool left_no_state = journal->header.digest.empty() &&
                             std::ranges::count(journal->records, RecordKind::Checkpoint, &JournalRecord::kind) == 0;
  const bool same_lineage = !state.lineage.empty() && (state.lineage == journal->header.lineage || left_no_state);
  if (!known) start = same_lineage ? first_unseen(*journal, state.serial) : 0;
  Results results = last_results(*journal, start);
  Replay replay(codec(), state, results);
  if (const auto read = replay.read(); !read) {
    diags.emit({}, diag::JournalDamaged, left.name, read.error());
    return false;
  }
  std::vector<const JournalRecord*> open = open_intents(*journal);
  // Somebody else has written a state that the journal does not know. What it lacks is left to the next plan if both
  // have one lineage, and to the user if not.
  const Replay::Missing missing = known ? Replay::Missing() : replay.missing();
  if (!known) replay.yield_to_state(*journal, start);
  if (!known && !same_lineage && !replay.lacks_real_objects()) replay.forget_beside();
  if (!known && !same_lineage && replay.lacks_real_objects()) {
    auto report =
        diags.emit({}, diag::JournalOfOtherState, write_path(), left.name, journal->header.who, journal->header.begun);
    report.help(
        fmt::format("to continue with this state, {}, then import or delete the listed "
                    "objects; to resume from the earlier run, restore the state that the journal is based on",
                    journals_->how_to_discard(left)));
    report.note({}, state.lineage.empty()
                        ? fmt::format("the journal is based on serial {}, but the state has serial {}",
                                      journal->header.serial, state.serial)
                        : "the journal is based on a state with a different lineage");
    Notes notes(report);
    for (const auto& [where, record] : missing) {
      const StateInstance* there = state.find(where);
      const std::string there_id = there != nullptr && there->current ? id_text(*there->current) : "";
      // Two objects of one address are told apart by their ids; what was destroyed has its id in the state alone.
      const std::string id = record->resource.empty() ? there_id : replay.id_of(where);
      const std::string other =
          there_id.empty() || there_id == id ? "" : "; the state has a different object at this address" + there_id;
      notes.add(fmt::format("not in the state: {} {}{}{}", past(record->action), label(*record), id, other));
    }
    for (const JournalRecord* intent : open) notes.add(fmt::format("started but never confirmed: {}", label(*intent)));
    notes.end();
    return false;
  }

  const bool changed = !replay.missing().empty();
  std::vector<UnconfirmedObject> beside;
  for (const auto& [where, record] : replay.beside()) {
    const StateInstance* recorded = replay.recorded(where);
    std::string id = id_in_file(*recorded->current);
    // With the plain id, it would count as imported.
    const StateInstance* there = state.find(where);
    if (!id.empty() && there != nullptr && there->current && id_in_file(*there->current) == id)
      id += fmt::format(" (with another `{}`)", differing_attribute(*recorded->current, *there->current));
    Result<std::string> stored = sealed(record->resource, Cipher::Content::Other);
    if (!stored.ok()) {
      diags.emit({}, diag::EncryptionFailed, write_path(), stored.error().message);
      return false;
    }
    beside.push_back({record->address,
                      journal->header.begun,
                      journal->header.who,
                      state.lineage,
                      id,
                      {.facts = replay.facts_of(*record)},
                      std::move(*stored),
                      !replay.is_real(*record)});
  }
  replay.carry_out();
  if (state.lineage.empty()) state.lineage = lineage_ = journal->header.lineage;
  if (changed || !open.empty() || !replay.doubled().empty()) {
    auto report = diags.emit({}, diag::StateRecovered, journal->header.who, journal->header.begun,
                             recovery == Recovery::Written
                                 ? fmt::format("this run writes them to `{}`", write_path())
                                 : "this run uses them, and the next `pravoc apply` writes them to the state");
    Notes notes(report);
    for (const auto& [where, record] : replay.missing())
      notes.add(fmt::format("recovered: {} {}{}", past(record->action), label(*record), replay.id_of(where)));
    for (const auto& [where, record] : replay.doubled())
      notes.add(fmt::format("not recovered: created {}{}, but a later run has created it again", label(*record),
                            replay.id_of(where)));
    for (const JournalRecord* intent : open)
      notes.add(fmt::format("started but never confirmed: {} {}", label(*intent),
                            intent->action == Action::Create   ? "may have been created"
                            : intent->action == Action::Delete ? "may have been destroyed"
                                                               : "may have been changed"));
    notes.end();
  }
  if (recovery == Recovery::Written) {
    const auto added = add_unconfirmed(*journals_, beside);
    if (added) return record_recovery(state, left, *journal, changed, diags);
    diags.emit({}, diag::StateWriteFailed, added.error().what);
    return false;
  }
  // As it will be written, so that a plan that is saved now can be applied then.
  if (changed) ++state.serial;
  lineage_ = state.lineage;
  for (const JournalRecord* intent : open)
    if (intent->action == Action::Create)
      beside.push_back({intent->address, intent->time, journal->header.who, state.lineage, "", intent->name});
  unwritten.insert(unwritten.end(), beside.begin(), beside.end());
  return true;
}

// Each step may be the last one of a run that is killed, too: the journal goes when all else is on the disk.
bool StateManager::record_recovery(State& state, const LeftJournal& left, const JournalContents& journal, bool changed,
                                   Diagnostics& diags) {
  auto reopened = journals_->reopen(left, journal.length);
  std::vector<UnconfirmedObject> unconfirmed;
  for (const JournalRecord* intent : open_intents(journal))
    if (intent->action == Action::Create)
      unconfirmed.push_back({intent->address, intent->time, journal.header.who, state.lineage, "", intent->name});
  if (const auto added = reopened.and_then([&](auto&) { return add_unconfirmed(*journals_, unconfirmed); }); !added) {
    diags.emit({}, diag::StateWriteFailed, added.error().what);
    return false;
  }
  const std::unique_ptr<Journal> file = std::move(*reopened);
  carry(unconfirmed);
  if (changed) {
    NoSchemas schemas;
    lineage_ = state.lineage;
    transaction_.operation = "recovery";
    transaction_.summary = fmt::format("from the journal of the run started at {}", journal.header.begun);
    if (!write(state, schemas, true, diags, file.get())) return false;
    transaction_ = {};
    // What is written from here on has this state as its backup.
    original_ = std::make_shared<const std::string>(encode(state, schemas));
    serial_ = state.serial;
    backup_written_ = false;
  }
  file->remove();
  backend_.store->remove_temporary_files();
  return true;
}

}  // namespace pravo::runtime
