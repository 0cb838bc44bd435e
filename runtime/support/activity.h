// What a run is waiting for. An activity logs its start and its end, and is recorded for `-timings`.
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace pravo::runtime {

struct Span {
  using Clock = std::chrono::steady_clock;

  std::string address;  // of the object; empty for a call that belongs to none
  std::string callee;   // a provider or a host; empty for the work on an object, which contains its calls
  std::string operation;
  size_t phase = 0;
  int thread = 0;
  Clock::time_point start{};
  Clock::duration duration{};
  Clock::duration in_calls{};
  // The longest chain of work that had to come first, and its length including this span.
  const Span* predecessor = nullptr;
  Clock::duration chain{};
};

// Records the spans of the process while it lives. Read it once the run has ended.
class Timeline {
 public:
  Timeline();
  ~Timeline();
  Timeline(const Timeline&) = delete;
  Timeline& operator=(const Timeline&) = delete;

  // Null if there is none.
  static Timeline* active();
  void begin_phase(std::string name);
  const Span* add(Span span);

  const Span::Clock::time_point start = Span::Clock::now();
  std::vector<std::string> phases{"start"};
  std::deque<Span> spans;

 private:
  std::mutex mutex_;
};

// The end of the longest chain that this thread's next work depends on. Null without a timeline.
const Span*& current_chain();
inline const Span* longer_chain(const Span* a, const Span* b) {
  return a == nullptr || (b != nullptr && b->chain > a->chain) ? b : a;
}

// Whether activities are logged or recorded.
bool is_tracing();

// It ends on the thread on which it began.
class Activity {
 public:
  // Work on an object.
  static Activity on_object(std::string_view address, std::string_view operation) { return {address, {}, operation}; }
  // A call, which belongs to the object that this thread works on.
  static Activity call(std::string_view callee, std::string_view operation) { return {{}, callee, operation}; }
  ~Activity();
  Activity(const Activity&) = delete;
  Activity& operator=(const Activity&) = delete;

  std::string result = "done";

 private:
  Activity(std::string_view address, std::string_view callee, std::string_view operation);

  std::optional<Span> span_;
  Span* outer_ = nullptr;
};

// For a host or a profile in the log. During the work on an object it may come from a sensitive argument.
std::string_view loggable_setting(std::string_view text);

// `work` as an activity on an object, for any thread. `address` is a string or has to_string().
template <class Address, class Work>
auto traced(const Address& address, const char* operation, Work work) {
  std::string name;
  if constexpr (requires { address.to_string(); }) {
    if (is_tracing()) name = address.to_string();
  } else {
    if (is_tracing()) name = address;
  }
  return [name = std::move(name), operation, chain = current_chain(), work = std::move(work)] {
    current_chain() = chain;
    const Activity activity = Activity::on_object(name, operation);
    return work();
  };
}

}  // namespace pravo::runtime
