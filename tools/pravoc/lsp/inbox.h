// The queue between the thread that reads messages and the one that handles them. Cancellation takes effect here,
// ahead of the messages that wait.
#pragma once

#include <chrono>
#include <condition_variable>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <utility>

#include "ir/base/isolation.h"
#include "tools/pravoc/lsp/json_rpc.h"

namespace pravo::lsp {

struct Job {
  Message message;
  CancelFlag cancelled{false};
  ErrorCode reason = ErrorCode::RequestCancelled;  // read it only after `cancelled` is set
  bool interrupts = false;                         // no analysis should run while it waits
};

// Editors send these unprompted. They need the findings or matter less, so they are answered after the analysis.
bool waits_for_analysis(const Message& request);

class Inbox {
 public:
  using Deadline = std::optional<std::chrono::steady_clock::time_point>;

  // For a program with one thread. take() then calls `receive`, which pushes the messages that have arrived. If there
  // are none, it may wait until the deadline.
  void receive_with(std::function<void(Deadline)> receive) { receive_ = std::move(receive); }
  void push(Message message);
  // No message follows.
  void close();

  // Waits for a message. Null if the deadline has passed, or the inbox is closed.
  std::shared_ptr<Job> take(Deadline deadline);
  // Set while a message waits that makes an analysis obsolete, or should be answered before it.
  const CancelFlag& interrupted() const { return interrupted_; }

 private:
  void interrupt_for(Job& job);
  void interrupt_once_for(Job& request);

  std::function<void(Deadline)> receive_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<std::shared_ptr<Job>> waiting_;
  std::shared_ptr<Job> current_;
  size_t interrupting_ = 0;
  CancelFlag interrupted_{false};
  bool request_may_interrupt_ = false;
  bool closed_ = false;
};

}  // namespace pravo::lsp
