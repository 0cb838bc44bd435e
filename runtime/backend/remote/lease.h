// A run's sign of life: a small object beside the state, which it writes again and again. Others judge it by watching
// it, so no two clocks are compared (docs/decisions/leases.md).
#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "runtime/backend/backend.h"
#include "runtime/backend/remote/side_store.h"

namespace pravo::remote {

inline constexpr std::chrono::seconds kDefaultLeaseDuration{90};
// Below kLongestWaitForLease.
inline constexpr std::chrono::seconds kLongestLeaseDuration{100};

// "UUID-90s-file". It stands in the lock and in the name of each journal, so it costs no request.
struct LeaseName {
  std::string id;
  std::chrono::seconds duration{};
  std::vector<std::string> locks{};  // those of Client::lasting_locks() that its run has taken

  static std::optional<LeaseName> parse(std::string_view text);
  std::string text() const;
  std::string object() const { return "lease-" + text(); }
  std::chrono::milliseconds interval() const { return std::chrono::milliseconds(duration) / 9; }
};

// Spares later runs the wait.
Status mark_as_ended(SideStore& store, const LeaseName& name);

// A time of this machine. A monotonic clock alone stands still while the machine is suspended.
struct Moment {
  static Moment now();
  std::chrono::nanoseconds age() const;

  std::chrono::nanoseconds since_boot;
  std::chrono::system_clock::time_point wall;
};

// This run's lease. The first renewal is due after one interval, so a short run makes no request.
class Lease {
 public:
  // `begun` is before anybody can have seen the name. `on_refusal` is called if the first renewal is not permitted.
  Lease(SideStore& store, LeaseName name, runtime::LockInfo run, Moment begun, std::function<void()> on_refusal);
  ~Lease();
  Lease(const Lease&) = delete;
  Lease& operator=(const Lease&) = delete;

  const LeaseName& name() const { return name_; }
  // After two thirds of the duration without a renewal, and from then on.
  bool has_lapsed();
  // After a lapse it is secure again once it is renewed and nobody has ended it, unless that takes longer than
  // `patience`.
  runtime::Standing standing(std::chrono::milliseconds patience);
  // Nobody relies on it any more, so it is not renewed and cannot lapse.
  void cancel();
  // Waits for a renewal that is under way.
  void stop();

 private:
  void renew_regularly();
  Status look_for_successor();
  Status renew(unsigned number);

  SideStore& store_;
  const LeaseName name_;
  const runtime::LockInfo run_;
  const std::function<void()> on_refusal_;
  bool may_be_stored_ = false;
  std::mutex mutex_;
  std::condition_variable wake_;
  Moment renewed_;
  bool has_lapsed_ = false;
  bool is_lost_ = false;
  bool is_cancelled_ = false;
  bool is_stopping_ = false;
  std::thread renewer_;
};

// Another run's lease.
class LeaseWatch {
 public:
  enum class Verdict : uint8_t { Silent, Alive, Ended, Unreadable };

  explicit LeaseWatch(LeaseName name) : name_(std::move(name)) {}

  Verdict poll(SideStore& store);
  // As of the last renewal that was seen; empty before the first.
  const runtime::LockInfo& run() const { return run_; }
  // Whether another run or a person has ended the lease, so that no look had to wait.
  bool is_marked() const { return is_marked_; }
  // True once.
  bool should_tell() { return !std::exchange(has_told_, true); }

 private:
  using Clock = std::chrono::steady_clock;

  const LeaseName name_;
  std::optional<std::vector<std::string>> signs_;  // the names of its objects, and the text of the lease
  Clock::duration silence_{};                      // for how long they were seen to stay the same
  std::optional<Clock::time_point> last_look_;     // nothing after a failed one
  bool has_changed_ = false;
  bool is_marked_ = false;
  bool has_told_ = false;
  runtime::LockInfo run_;
};

}  // namespace pravo::remote
