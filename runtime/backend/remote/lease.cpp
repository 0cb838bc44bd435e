#include "runtime/backend/remote/lease.h"

#include <algorithm>
#include <ctime>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>

#include "runtime/backend/lock_info.h"
#include "runtime/support/utc.h"

namespace pravo::remote {

namespace {

constexpr std::string_view kEndedLease = R"({"Ended":true})";

// What a run has beside the state. A new segment of its journal is a sign of life too.
struct LeaseObjects {
  std::vector<std::string> names;
  std::string text;  // of the lease; empty before its first renewal
};

std::expected<LeaseObjects, Failure> read_lease_objects(SideStore& store, const LeaseName& lease) {
  // S3 denies the read of a missing object to some roles, so the list comes first.
  std::expected<std::vector<std::string>, Failure> names = store.list();
  if (!names) return std::unexpected(names.error());
  std::erase_if(*names, [&](const std::string& name) { return !name.contains(lease.id); });
  if (!std::ranges::contains(*names, lease.object())) return LeaseObjects{std::move(*names), ""};
  const std::expected<std::optional<std::string>, Failure> text = store.get(lease.object());
  if (!text) return std::unexpected(text.error());
  return LeaseObjects{std::move(*names), text->value_or("")};
}

}  // namespace

std::optional<LeaseName> LeaseName::parse(std::string_view text) {
  constexpr size_t kUuidLength = 36;
  llvm::StringRef rest = llvm::StringRef(text).substr(kUuidLength);
  unsigned seconds = 0;
  if (!std::ranges::all_of(text, [](char c) { return llvm::isAlnum(c) || c == '-'; }) || !rest.consume_front("-") ||
      rest.consumeInteger(10, seconds) || !rest.consume_front("s") || seconds == 0 ||
      std::chrono::seconds(seconds) > kLongestLeaseDuration)
    return std::nullopt;
  LeaseName name{std::string(text.substr(0, kUuidLength)), std::chrono::seconds(seconds)};
  for (const llvm::StringRef lock : llvm::split(rest, '-'))
    if (!lock.empty()) name.locks.push_back(lock.str());
  return name;
}

std::string LeaseName::text() const {
  std::string out = fmt::format("{}-{}s", id, duration.count());
  for (const std::string& lock : locks) out += '-' + lock;
  return out;
}

Status mark_as_ended(SideStore& store, const LeaseName& name) { return store.put(name.object(), kEndedLease); }

Moment Moment::now() {
  timespec time{};
  ::clock_gettime(CLOCK_BOOTTIME, &time);
  return {std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec), std::chrono::system_clock::now()};
}

// A virtual machine that was paused may notice that only by the time of day.
std::chrono::nanoseconds Moment::age() const {
  const Moment later = now();
  return std::max<std::chrono::nanoseconds>(later.since_boot - since_boot, later.wall - wall);
}

Lease::Lease(SideStore& store, LeaseName name, runtime::LockInfo run, Moment begun, std::function<void()> on_refusal)
    : store_(store),
      name_(std::move(name)),
      run_(std::move(run)),
      on_refusal_(std::move(on_refusal)),
      renewed_(begun),
      renewer_([this] { renew_regularly(); }) {}

Lease::~Lease() {
  stop();
  const std::string object = name_.object();
  if (may_be_stored_) store_.remove({&object, 1});
}

bool Lease::has_lapsed() {
  const std::lock_guard guard(mutex_);
  has_lapsed_ |= !is_cancelled_ && renewed_.age() > 6 * name_.interval();
  return has_lapsed_;
}

runtime::Standing Lease::standing(std::chrono::milliseconds patience) {
  using enum runtime::Standing;
  if (!has_lapsed()) return Secure;
  const std::lock_guard guard(mutex_);
  const auto overdue = renewed_.age() - 6 * name_.interval();
  is_lost_ |= overdue > patience;
  return is_lost_ ? Lost : overdue.count() > 0 ? InDoubt : Secure;
}

void Lease::cancel() {
  const std::lock_guard guard(mutex_);
  is_cancelled_ = true;
}

void Lease::stop() {
  {
    const std::lock_guard guard(mutex_);
    is_stopping_ = true;
  }
  wake_.notify_all();
  if (renewer_.joinable()) renewer_.join();
}

// A successor marks the lease as ended, and later removes it together with the journal.
Status Lease::look_for_successor() {
  const std::expected<LeaseObjects, Failure> found = read_lease_objects(store_, name_);
  if (!found) return found.error();
  const std::lock_guard guard(mutex_);
  is_lost_ |= found->text == kEndedLease ||
              std::ranges::all_of(found->names, [&](const std::string& name) { return name == name_.object(); });
  return std::nullopt;
}

Status Lease::renew(unsigned number) {
  const std::string object = name_.object();
  // With a role that may write but not delete, each run would leave one.
  if (Status failure = may_be_stored_ ? std::nullopt : store_.remove({&object, 1})) return failure;
  may_be_stored_ = true;
  runtime::LockInfo run = run_;
  run.renewed = runtime::format_utc(std::chrono::system_clock::now());
  // The number makes each text a new one, whatever the clock says.
  return store_.put(object, runtime::format_lock_info(run, std::to_string(number)));
}

// It goes on after a lapse, since operations that are under way still need others to keep off.
void Lease::renew_regularly() {
  bool was_renewed = false;
  std::chrono::milliseconds pause = name_.interval();
  for (unsigned number = 1;; ++number) {
    if (std::unique_lock lock(mutex_); wake_.wait_for(lock, pause, [this] { return is_stopping_; }) || is_cancelled_)
      return;
    const Moment start = Moment::now();
    const bool had_lapsed = has_lapsed();
    const Status unread = had_lapsed ? look_for_successor() : std::nullopt;
    const Status failure = renew(number);
    if (failure && failure->kind != Failure::Kind::Transient && !was_renewed) on_refusal_();
    was_renewed |= !failure;
    const bool counts = !failure && !unread && had_lapsed == has_lapsed();
    pause = counts ? name_.interval() : name_.interval() / 5;
    if (!counts) continue;
    const std::lock_guard guard(mutex_);
    renewed_ = start;
  }
}

LeaseWatch::Verdict LeaseWatch::poll(SideStore& store) {
  const std::optional<Clock::time_point> previous = std::exchange(last_look_, std::nullopt);
  const Clock::time_point start = Clock::now();
  std::expected<LeaseObjects, Failure> found = read_lease_objects(store, name_);
  if (!found) return found.error().kind == Failure::Kind::Transient ? Verdict::Silent : Verdict::Unreadable;
  is_marked_ = found->text == kEndedLease;
  if (is_marked_) return Verdict::Ended;
  if (!found->text.empty()) run_ = runtime::parse_lock_info(found->text);
  std::vector<std::string> signs = std::move(found->names);
  signs.push_back(std::move(found->text));
  std::ranges::sort(signs);
  const Clock::time_point end = last_look_.emplace(Clock::now());
  // A longer gap between two answers may be an outage, in which the holder could not renew its lease either.
  constexpr std::chrono::seconds kLongestPause{2};
  if (previous && end - *previous <= name_.interval() + kLongestPause) silence_ += end - *previous;
  if (signs_ != signs) {
    has_changed_ = signs_.has_value();
    signs_ = std::move(signs);
    silence_ = {};
  }
  // The answer may be as old as this look.
  const Clock::duration silence = silence_ - (end - start);
  if (silence >= name_.duration) return Verdict::Ended;
  return has_changed_ && silence < name_.interval() ? Verdict::Alive : Verdict::Silent;
}

}  // namespace pravo::remote
