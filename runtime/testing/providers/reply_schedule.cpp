#include "runtime/testing/providers/reply_schedule.h"

#include <chrono>
#include <cstdlib>
#include <functional>
#include <string>

#include <fmt/format.h>

namespace pravo::testing {

ReplySchedule::ReplySchedule(const char* seed) {
  if (seed != nullptr && *seed != '\0') seed_ = std::strtoull(seed, nullptr, 10);
}

uint64_t ReplySchedule::draw(std::string_view call, std::string_view object) const {
  return std::hash<std::string>()(fmt::format("{} {} {}", seed_.value_or(0), call, object));
}

bool ReplySchedule::next_is_immediate() const {
  if (!seed_ || *seed_ % 4 > 1) return false;
  return *seed_ % 4 == 0 || draw("immediate", std::to_string(calls_++)) % 2 == 0;
}

void ReplySchedule::delay(std::string_view call, std::string_view object) const {
  // Delaying an immediate call would not change the order.
  if (!seed_ || *seed_ % 4 == 0 || std::this_thread::get_id() == runtime_thread_) return;
  const uint64_t drawn = draw(call, object);
  if (drawn % 2 == 0) return;
  const uint64_t longest = drawn % 16 == 1 ? 4000 : 500;
  std::this_thread::sleep_for(std::chrono::microseconds(drawn / 16 % longest));
}

}  // namespace pravo::testing
