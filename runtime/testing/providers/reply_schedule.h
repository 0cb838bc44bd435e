// When a test provider replies. A seed decides, so that a test can run one configuration under many orders of replies.
#pragma once

#include <atomic>
#include <cstdint>
#include <optional>
#include <string_view>
#include <thread>

namespace pravo::testing {

class ReplySchedule {
 public:
  // Without a seed (null or empty), no call is immediate and none is delayed.
  explicit ReplySchedule(const char* seed);

  // Whether the runtime is to make its next call on its own thread. Of four consecutive seeds, one makes all calls
  // immediate, one about half of them, and two none.
  bool next_is_immediate() const;
  // Sleeps for a time that depends only on the seed and the arguments: often not at all, and at most 4 ms.
  void delay(std::string_view call, std::string_view object) const;

 private:
  uint64_t draw(std::string_view call, std::string_view object) const;

  std::optional<uint64_t> seed_;
  mutable std::atomic<uint64_t> calls_{0};
  std::thread::id runtime_thread_ = std::this_thread::get_id();
};

}  // namespace pravo::testing
