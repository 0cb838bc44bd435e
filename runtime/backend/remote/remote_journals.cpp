#include "runtime/backend/remote/remote_journals.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <ranges>
#include <set>
#include <thread>
#include <utility>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

#include "ir/diagnostics/remote.h"
#include "runtime/state/state.h"
#include "runtime/support/visible.h"

namespace pravo::remote {

namespace {

namespace fs = std::filesystem;
using runtime::Journal;
using runtime::LeftJournal;
using runtime::UnconfirmedObject;

std::string first_line(const std::string& text) { return text.substr(0, text.find('\n') + 1); }

}  // namespace

void RemoteJournals::refresh() {
  listed_ = true;
  SideStore* store = lock_.client().side_store();
  if (store == nullptr) return;
  auto listing = with_retries(lock_.retries(), [&] { return store->list(); });
  list_failure_ = status_of(listing);
  if (!listing && listing.error().kind != Failure::Kind::Transient) refusal_.set(listing.error().what);
  std::vector<std::string> names = std::move(listing).value_or({});
  has_unconfirmed_ = std::ranges::contains(names, kUnconfirmedObject);
  leases_ = names;
  std::erase_if(leases_, [](const std::string& name) { return !name.starts_with("lease-"); });
  segments_ = find_segments(std::move(names));
  known_runs_.insert_range(std::views::keys(segments_));
}

std::string RemoteJournals::newcomer() {
  SideStore* store = side_store();
  if (store == nullptr) return {};
  for (const auto& [run, names] :
       find_segments(with_retries(lock_.retries(), [&] { return store->list(); }).value_or({})))
    if (!known_runs_.contains(run)) return "journal-" + run;
  return {};
}

SideStore* RemoteJournals::side_store() {
  if (!listed_) refresh();
  return list_failure_ ? nullptr : lock_.client().side_store();
}

std::vector<std::string> RemoteJournals::runs() const {
  std::set<std::string> all;
  for (const auto& [run, names] : segments_) all.insert(run);
  std::error_code error;
  for (fs::directory_iterator it(directory_.path(), error), end; !error && it != end; it.increment(error))
    if (it->path().extension() == ".journal") all.insert(it->path().stem());
  for (const std::string& run : hidden_runs_) all.erase(run);
  return {all.begin(), all.end()};
}

std::string RemoteJournals::journal_name(const std::string& run) const {
  return segments_.contains(run) ? fmt::format("{} (journal-{})", lock_.client().name(), run) : local_path(run);
}

std::string RemoteJournals::run_of(const LeftJournal& journal) const {
  const std::vector<std::string> all = runs();
  const auto found = std::ranges::find(all, journal.name, [this](const std::string& run) { return journal_name(run); });
  return found == all.end() ? std::string() : *found;
}

std::expected<std::optional<std::string>, runtime::FileError> RemoteJournals::read_text(
    const std::string& run, std::optional<std::string> local) {
  if (const auto found = segments_.find(run); found != segments_.end()) {
    std::expected<std::string, Failure> remote = download_journal(*side_store(), lock_.retries(), found->second);
    if (!remote && remote.error().kind == Failure::Kind::Denied) {
      // It stays for a role that may read it, and does not keep this one from writing the state.
      note_unreadable(remote.error().what);
      hidden_runs_.insert(run);
      return std::nullopt;
    }
    if (!remote) return std::unexpected(FileError{EIO, remote.error().what});
    return local && local->starts_with(*remote) ? std::move(*local) : std::move(*remote);
  }
  std::string text = std::move(local).value_or("");
  // Another machine has recovered what was uploaded. Its objects may have been removed on purpose since.
  size_t uploaded = 0;
  if (side_store() != nullptr &&
      !llvm::StringRef(runtime::read_file(progress_path(run)).value_or("")).getAsInteger(10, uploaded))
    text = first_line(text) + text.substr(std::min(uploaded, text.size()));
  return text;
}

std::optional<LeaseName> RemoteJournals::open_lease(const std::string& run) const {
  std::optional<LeaseName> lease = lease_of_run(run);
  if (std::error_code ignored; !lease || !segments_.contains(run) || ended_runs_.contains(run) ||
                               lock_.is_settled_by_lock(*lease) || fs::exists(local_path(run), ignored))
    return std::nullopt;
  return lease;
}

LockInfo RemoteJournals::describe_run(const std::string& run, const LeaseName& lease) {
  const std::string first = download_journal(*side_store(), lock_.retries(), {segments_.at(run).front()}).value_or("");
  const runtime::JournalHeader header =
      runtime::parse_journal(first_line(first)).value_or(runtime::JournalContents()).header;
  return {lease.id, "OperationTypeApply", header.who, header.begun};
}

bool RemoteJournals::await_leases(std::chrono::steady_clock::time_point deadline) {
  using Verdict = LeaseWatch::Verdict;
  using Clock = std::chrono::steady_clock;
  const std::atomic<int>* stop = lock_.retries().outage->stop;
  const auto may_wait = [stop](Clock::time_point end) { return Clock::now() < end && (stop == nullptr || *stop == 0); };
  // Several leases are watched at the same time, so that their waits do not add up.
  for (const auto& [run, segments] : segments_)
    if (const std::optional<LeaseName> lease = open_lease(run); lease && segments_.size() > 1) {
      LockInfo other = describe_run(run, *lease);
      lock_.poll(*lease, other);
    }
  for (const auto& [run, segments] : segments_) {
    const std::optional<LeaseName> lease = open_lease(run);
    if (!lease || (live_runs_.contains(run) && !may_wait(deadline)) || lock_.holder()) continue;
    const RetryPolicy waiting{.longest_pause = lease->interval() / 10};
    if (live_runs_.contains(run)) std::this_thread::sleep_for(waiting.longest_pause);
    LockInfo& other = live_runs_[run] = describe_run(run, *lease);
    const Clock::time_point latest = Clock::now() + runtime::kLongestWaitForLease;
    Verdict verdict = Verdict::Silent;
    for (unsigned looks = 1; (verdict = lock_.poll(*lease, other)) == Verdict::Silent && may_wait(latest); ++looks)
      waiting.pause(looks);
    if (verdict == Verdict::Ended) mark_as_ended(*side_store(), *lease);
    // A role that may not read the lease may not read the journal either, and leaves it alone.
    if (verdict == Verdict::Ended || verdict == Verdict::Unreadable) ended_runs_.insert(run);
    return true;
  }
  return false;
}

std::expected<std::vector<LeftJournal>, runtime::FileError> RemoteJournals::find(bool whole) {
  side_store();
  if (list_failure_ && list_failure_->kind == Failure::Kind::Transient)
    return std::unexpected(FileError{EIO, list_failure_->what});
  const bool is_another_running = !segments_.empty() && lock_.holder().has_value();
  std::vector<LeftJournal> out;
  for (const std::string& run : runs()) {
    LeftJournal journal{journal_name(run)};
    auto local = runtime::read_dead_journal(local_path(run), journal.alive);
    if (!local) return std::unexpected(local.error());
    // A local file that is not locked shows that its run is dead, whoever holds the state's lock.
    journal.alive |= is_another_running && !*local && segments_.contains(run);
    journal.alive |= whole && open_lease(run).has_value();
    if (const auto live = live_runs_.find(run); journal.alive && live != live_runs_.end()) journal.run = live->second;
    if (!journal.alive && (whole || !segments_.contains(run))) {
      auto text = read_text(run, std::move(*local));
      if (!text) return std::unexpected(text.error());
      if (!*text) continue;
      journal.text = std::move(**text);
    }
    // Nothing is missing if another machine has recovered all of it.
    if (whole || journal.alive || segments_.contains(run) || journal.text != first_line(journal.text))
      out.push_back(std::move(journal));
  }
  return out;
}

std::string RemoteJournals::pending() {
  const std::vector<LeftJournal> journals = find(false).value_or({});
  return journals.empty() ? std::string() : journals.front().name;
}

void RemoteJournals::add_mirror(Journal& journal, const std::string& run, std::string header) {
  SideStore* store = side_store();
  if (store == nullptr) return;
  SegmentMirror::Run copy{run, std::move(header), {}, progress_path(run), [this] { lock_.forgo_lease(); }};
  known_runs_.insert(run);
  if (auto node = segments_.extract(run)) copy.segments = std::move(node.mapped());
  // The lease of a dead run goes with its journal.
  if (const std::optional<LeaseName> lease = lease_of_run(run);
      lease && !copy.segments.empty() && std::ranges::contains(leases_, lease->object()))
    copy.segments.insert(copy.segments.begin(), lease->object());
  journal.set_mirror(std::make_unique<SegmentMirror>(*store, lock_.retries(), refusal_, std::move(copy)));
}

std::expected<std::unique_ptr<Journal>, runtime::FileError> RemoteJournals::create(const runtime::JournalHeader& header,
                                                                                   Diagnostics& diags) {
  side_store();
  lock_.retries().outage->has_changes = true;
  report(diags);
  if (const auto created = directory_.create(); !created) return std::unexpected(created.error());
  // Not a warning, which a killed run would never print.
  if (const auto& notice = lock_.retries().outage->notice; notice && directory_.is_spare() && is_only_local())
    notice(fmt::format(
        "a killed apply can be recovered only from `{}`; in a container, set XDG_STATE_HOME to a volume that persists",
        printable(directory_.path())));
  std::error_code ignored;
  // A progress file has to outlive its journal, so the next run removes it.
  for (fs::directory_iterator it(directory_.path(), ignored), end; !ignored && it != end; it.increment(ignored))
    if (it->path().extension() == ".uploaded" && !fs::exists(local_path(it->path().stem()), ignored))
      fs::remove(it->path(), ignored);
  if (is_only_local()) lock_.forgo_lease();
  const LockInfo own{runtime::new_uuid(), "OperationTypeApply", header.who, header.begun, header.job};
  const std::string run = new_run_id(header.begun, is_only_local() ? nullptr : &lock_.lease_for_journal(own));
  auto file = Journal::create(local_path(run), header, 0600);
  if (file) add_mirror(**file, run, runtime::format_journal_header(header));
  return file;
}

std::expected<std::unique_ptr<Journal>, runtime::FileError> RemoteJournals::reopen(const LeftJournal& journal,
                                                                                   size_t length) {
  const std::string run = run_of(journal);
  PRAVOC_CHECK(!run.empty());
  if (const auto created = directory_.create(); !created) return std::unexpected(created.error());
  std::error_code ignored;
  // The text may differ from the local file, to whose length the progress refers.
  fs::remove(progress_path(run), ignored);
  auto file = runtime::write_file_atomic(local_path(run), journal.text).and_then([&] {
    return Journal::reopen(local_path(run), length);
  });
  if (!file || !segments_.contains(run)) return file;
  std::ignore = runtime::write_file_atomic(progress_path(run), std::to_string(length), {.durable = false});
  add_mirror(**file, run, first_line(journal.text));
  return file;
}

void RemoteJournals::report(Diagnostics& diags) {
  const std::string why = refusal_.get();
  if (!why.empty() && !std::exchange(told_refusal_, true)) diags.emit({}, diag::JournalOnlyLocal, why);
}

std::string RemoteJournals::how_to_discard(const LeftJournal& journal) const {
  const std::string run = run_of(journal);
  if (!segments_.contains(run)) return fmt::format("run `mv {0} {0}.old`", runtime::shell_word(journal.name));
  return fmt::format("delete `{}` if it exists, and `journal-{}-*` beside the state (see the backend's reference page)",
                     local_path(run), run);
}

std::expected<std::vector<UnconfirmedObject>, runtime::FileError> RemoteJournals::unconfirmed() {
  auto objects = runtime::read_unconfirmed(unconfirmed_name());
  SideStore* store = side_store();
  if (!objects || store == nullptr || !has_unconfirmed_ || hides_unconfirmed_) return objects;
  const auto text = with_retries(lock_.retries(), [&] { return store->get(kUnconfirmedObject); });
  hides_unconfirmed_ = !text && text.error().kind == Failure::Kind::Denied;
  if (hides_unconfirmed_)
    note_unreadable(text.error().what);
  else if (!text)
    return std::unexpected(FileError{EIO, text.error().what});
  for (UnconfirmedObject& object : runtime::parse_unconfirmed(text.value_or(std::nullopt).value_or("")))
    if (!std::ranges::contains(*objects, object)) objects->push_back(std::move(object));
  return objects;
}

std::expected<void, runtime::FileError> RemoteJournals::set_unconfirmed(const std::vector<UnconfirmedObject>& objects) {
  std::vector<UnconfirmedObject> local = objects;
  if (SideStore* store = side_store();
      store != nullptr && !hides_unconfirmed_ && (has_unconfirmed_ || !objects.empty())) {
    const std::string name = kUnconfirmedObject;
    Status failure =
        with_retries(lock_.retries(), [&] { return store->put(name, runtime::format_unconfirmed(objects)); });
    // Emptying it first needs no permission to delete.
    if (!failure && objects.empty()) store->remove({&name, 1});
    if (failure && has_unconfirmed_) return std::unexpected(FileError{EIO, std::move(failure->what)});
    if (failure) refusal_.set(failure->what);
    if (!failure) local.clear();
    has_unconfirmed_ = !failure && !objects.empty();
  }
  if (!local.empty())
    if (auto created = directory_.create(); !created) return created;
  return runtime::write_unconfirmed(unconfirmed_name(), local, 0600);
}

Status RemoteJournals::remove_all() {
  std::error_code ignored;
  fs::remove_all(directory_.path(), ignored);
  refresh();  // a recovery may have failed to remove its journal
  SideStore* store = side_store();
  std::vector<std::string> names = leases_;
  for (const auto& [run, segments] : segments_) names.insert(names.end(), segments.begin(), segments.end());
  if (has_unconfirmed_) names.emplace_back(kUnconfirmedObject);
  return store == nullptr ? std::nullopt : remove_with_retries(*store, lock_.retries(), names);
}

}  // namespace pravo::remote
