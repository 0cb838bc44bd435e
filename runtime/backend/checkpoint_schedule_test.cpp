#include "runtime/backend/checkpoint_schedule.h"

#include <set>
#include <vector>

#include <doctest/doctest.h>

namespace {

using pravo::runtime::CheckpointSchedule;

// The seconds of the writes during a minute with results at these seconds.
std::vector<int> writes_for(const std::set<int>& results, bool has_grown) {
  CheckpointSchedule schedule({}, std::chrono::seconds(5));
  std::vector<int> writes;
  for (int second = 0; second < 60; ++second) {
    const CheckpointSchedule::Clock::time_point now{std::chrono::seconds(second)};
    if (results.contains(second)) schedule.add_result(now);
    if (!schedule.is_due(now, has_grown)) continue;
    schedule.begin_write(now);
    schedule.end_write(now);
    writes.push_back(second);
  }
  return writes;
}

}  // namespace

TEST_CASE("an earlier checkpoint does not delay a result that Terraform stores at once") {
  CHECK(writes_for({0, 6, 27}, false) == std::vector{15, 27});
  CHECK(writes_for({0, 14, 22, 23, 24, 42}, false) == std::vector{15, 22, 23, 38, 42});
  CHECK(writes_for({0, 19, 20}, true) == std::vector{5, 19, 20});
}

TEST_CASE("an object does not stay tainted in the stored state after its provisioners") {
  CHECK(writes_for({0, 6, 27, 28}, false) == std::vector{15, 27, 28});
}

TEST_CASE("results in quick succession share a checkpoint") {
  CHECK(writes_for({}, true).empty());
  CHECK(writes_for({1, 2, 3, 6, 7}, true) == std::vector{5, 10});
  CHECK(writes_for({1, 2, 3, 6, 7}, false) == std::vector{15});
}

TEST_CASE("a local state has a result after a tenth of a second, unless writing it is slow") {
  using std::chrono::milliseconds;
  using Time = CheckpointSchedule::Clock::time_point;
  for (const auto& [took, due] : {std::pair{2, 102}, std::pair{50, 1050}}) {
    CheckpointSchedule schedule({}, CheckpointSchedule::kLocalInterval);
    schedule.begin_write({});
    schedule.end_write(Time(milliseconds(took)));
    schedule.add_result(Time(milliseconds(took)));
    CHECK_FALSE(schedule.is_due(Time(milliseconds(due - 1)), true));
    CHECK(schedule.is_due(Time(milliseconds(due)), true));
  }
}

TEST_CASE("expedited results share a write after a pause of a second, or as long as the last write") {
  const auto at = [](int milliseconds) {
    return CheckpointSchedule::Clock::time_point{std::chrono::milliseconds(milliseconds)};
  };
  for (const auto& [took, due] : {std::pair{10, 1010}, std::pair{3000, 6000}}) {
    CheckpointSchedule schedule({}, std::chrono::seconds(5));
    schedule.add_result(at(0));
    schedule.expedite();
    CHECK(schedule.is_due(at(0), false));
    schedule.begin_write(at(0));
    schedule.end_write(at(took));
    schedule.add_result(at(took));
    CHECK_FALSE(schedule.is_due(at(due), false));
    schedule.expedite();
    CHECK_FALSE(schedule.is_due(at(due - 1), false));
    CHECK(schedule.is_due(at(due), false));
  }
}
