// Decides when an apply writes the state before its end.
#pragma once

#include <algorithm>
#include <chrono>
#include <optional>

namespace pravo::runtime {

// Terraform reads no journal, so after a kill it creates again what the stored state lacks.
class CheckpointSchedule {
 public:
  using Clock = std::chrono::steady_clock;

  // Terraform writes a local state after each operation, so a killed pravoc must not leave it far behind.
  static constexpr std::chrono::milliseconds kLocalInterval{100};
  static constexpr std::chrono::milliseconds kRemoteInterval{5000};

  CheckpointSchedule(Clock::time_point start, Clock::duration shortest_interval)
      : shortest_interval_(shortest_interval), interval_(shortest_interval), last_write_(start) {}

  // A result that Terraform would store at once is due at once, whatever was written in between. So is the next one: a
  // create with provisioners has two results, and Terraform would replace the tainted object of the first.
  void add_result(Clock::time_point now) {
    has_results_ = true;
    if (!period_start_) period_start_ = now;
    const bool ends_period = now - *period_start_ >= kTerraformPeriod;
    if (ends_period) period_start_ = now;
    is_urgent_ = is_urgent_ || ends_period || last_ended_period_;
    last_ended_period_ = ends_period;
  }

  void hurry() { is_urgent_ = has_results_; }
  // Only the state can tell another machine of the last result. Such results share a write after a short pause, since
  // the uploads would otherwise grow with the square of the state.
  void expedite() { is_expedited_ = true; }
  bool is_expedited() const { return is_expedited_; }

  // `has_grown`: enough has changed to justify a write before the longest interval is over.
  bool is_due(Clock::time_point now, bool has_grown) const {
    const Clock::duration elapsed = now - last_write_;
    return has_results_ && (is_urgent_ || (is_expedited_ && elapsed >= pause_) || elapsed >= kLongestInterval ||
                            (has_grown && elapsed >= interval_));
  }

  void begin_write(Clock::time_point now) {
    has_results_ = is_urgent_ = is_expedited_ = false;
    last_write_ = now;
  }

  void end_write(Clock::time_point now) {
    interval_ = std::max(shortest_interval_, kIntervalPerWriteTime * (now - last_write_));
    pause_ = std::max<Clock::duration>(kShortestPause, now - last_write_);
    last_write_ = now;
  }

 private:
  static constexpr std::chrono::seconds kTerraformPeriod{20};
  static constexpr std::chrono::seconds kLongestInterval{15};
  static constexpr std::chrono::seconds kShortestPause{1};
  // Writing a large state must stay a small part of the run.
  static constexpr int kIntervalPerWriteTime = 20;

  Clock::duration shortest_interval_;
  Clock::duration interval_;
  Clock::duration pause_{};  // as long as the last write, so that writes take at most half of the run
  Clock::time_point last_write_;
  std::optional<Clock::time_point> period_start_;
  bool has_results_ = false;
  bool is_urgent_ = false;
  bool is_expedited_ = false;
  bool last_ended_period_ = false;
};

}  // namespace pravo::runtime
