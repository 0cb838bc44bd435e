// Decides when an interrupt ends evaluation. It does not do so at once: the operations that are still running have
// postconditions, and the outputs of what was completed belong in the state.
#pragma once

#include <atomic>
#include <cstdint>

#include "ir/eval/eval_host.h"

namespace pravo::runtime {

class Interruption {
 public:
  // `stop` counts interrupts, and may be null.
  Interruption(const std::atomic<int>* stop, EvalHost& host) : stop_(stop), host_(host) {}

  // Around each step of the machine, inside its EvalHost::Budget.
  void begin_step() { budget_at_begin_ = host_.steps_left(); }
  void end_step() { spent_ = is_requested() ? spent_ + spent_in_step() + 1 : 0; }

  // Whether the present step must end. Its result is then invalid, because `try` may have hidden a loop that was cut.
  bool cuts_step() {
    if (!is_requested() || spent_ + spent_in_step() < kGrace) return false;
    // A template shares the budget of the expression that renders it, which is thereby cut too.
    host_.spend(UINT64_MAX);
    return true;
  }

 private:
  static constexpr uint64_t kGrace = 2'000'000;  // steps, some tens of milliseconds

  bool is_requested() const { return stop_ != nullptr && stop_->load(std::memory_order_relaxed) > 0; }
  uint64_t spent_in_step() const { return budget_at_begin_ - host_.steps_left(); }

  const std::atomic<int>* stop_;
  EvalHost& host_;
  uint64_t budget_at_begin_ = 0;
  uint64_t spent_ = 0;  // by the steps that ended after the interrupt
};

}  // namespace pravo::runtime
