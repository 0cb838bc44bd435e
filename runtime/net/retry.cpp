#include "runtime/net/retry.h"

#include <algorithm>
#include <random>
#include <thread>
#include <utility>

#include <fmt/format.h>

namespace pravo::remote {

void RetryPolicy::pause(unsigned attempt) const {
  constexpr unsigned kMostDoublings = 16;
  thread_local std::minstd_rand random(std::random_device{}());
  const auto longest = std::min(first_pause * (1U << std::min(attempt - 1, kMostDoublings)), longest_pause).count();
  std::this_thread::sleep_for(std::chrono::milliseconds(std::uniform_int_distribution(longest / 2, longest)(random)));
}

bool Attempts::wait_for_next(const Failure& failure) {
  using Clock = std::chrono::steady_clock;
  Outage& outage = *policy_.outage;
  const auto is_stopped = [&] { return outage.stop != nullptr && *outage.stop > 0; };
  const bool is_extra = ++failed_ >= policy_.attempts;
  // Before any change, giving up costs only the run, so only a server that has promised to be back is waited for.
  constexpr std::chrono::milliseconds kBeforeChanges = std::chrono::minutes(1);
  const auto timeout = outage.has_changes || !is_extra ? outage.timeout : std::min(outage.timeout, kBeforeChanges);
  if (is_extra && (policy_.is_strict || !(outage.has_changes || failure.is_busy) ||
                   failure.kind != Failure::Kind::Transient || is_stopped()))
    return false;
  const Clock::time_point resume = Clock::now() + std::chrono::seconds(failure.retry_after);
  if (is_extra || failure.retry_after > 0) {
    if (outage.timed_out || resume > start_ + timeout) {
      outage.timed_out = true;
      return false;
    }
    if (outage.notice && !std::exchange(has_told_, true))
      outage.notice(fmt::format("{}; trying again for up to {} s", failure.what,
                                std::chrono::duration_cast<std::chrono::seconds>(timeout).count()));
  }
  policy_.pause(failed_);
  while (Clock::now() < resume && !is_stopped()) std::this_thread::sleep_for(std::chrono::milliseconds(50));
  return true;
}

}  // namespace pravo::remote
