// Repeats a request whose failure was transient.
#pragma once

#include <atomic>
#include <chrono>
#include <expected>
#include <functional>
#include <memory>
#include <string_view>

#include "runtime/support/outcome.h"

namespace pravo::remote {

inline constexpr std::chrono::minutes kDefaultOutageTimeout{5};

// How a run waits for a server that is down or throttling. All requests to one state share it.
struct Outage {
  std::chrono::milliseconds timeout = kDefaultOutageTimeout;  // of one request
  const std::atomic<int>* stop = nullptr;                     // above 0: no long wait
  std::function<void(std::string_view)> notice{};             // may be empty; any thread calls it
  // Giving up would leave changes unrecorded, so requests go on beyond their attempts.
  std::atomic<bool> has_changes = false;
  std::atomic<bool> timed_out = false;  // so later requests do not wait as long again
};

struct RetryPolicy {
  unsigned attempts = 8;  // with the defaults, the pauses add up to about 7 seconds
  std::chrono::milliseconds first_pause{100};
  std::chrono::milliseconds longest_pause{3000};
  bool is_strict = false;  // the user has set the attempts, so no outage extends them
  std::shared_ptr<Outage> outage = std::make_shared<Outage>();

  // After the attempt with this number, counted from 1. The pause doubles, and is random so that clients spread out.
  void pause(unsigned attempt) const;
};

// The attempts of one request.
class Attempts {
 public:
  explicit Attempts(const RetryPolicy& policy) : policy_(policy) {}
  // After a failed attempt. False: there is no next one.
  bool wait_for_next(const Failure& failure);

 private:
  const RetryPolicy& policy_;
  const std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
  unsigned failed_ = 0;
  bool has_told_ = false;
};

inline const Status& status_of(const Status& status) { return status; }

// `request` returns a Status or a std::expected, and must be safe to repeat.
template <class Request>
auto with_retries(const RetryPolicy& policy, Request request) {
  for (Attempts attempts(policy);;) {
    auto result = request();
    const Status& status = status_of(result);
    if (!status || status->kind != Failure::Kind::Transient || !attempts.wait_for_next(*status)) return result;
  }
}

}  // namespace pravo::remote
