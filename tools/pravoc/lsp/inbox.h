// The queue between the thread that reads messages and the one that handles them. Cancellation takes effect here,
// ahead of the messages that wait.
#pragma once

#include <condition_variable>
#include <deque>
#include <memory>
#include <mutex>

#include "ir/base/isolation.h"
#include "tools/pravoc/lsp/json_rpc.h"

namespace pravo::lsp {

struct Job {
  Message message;
  CancelFlag cancelled{false};
  ErrorCode reason = ErrorCode::RequestCancelled;  // read it only after `cancelled` is set
};

class Inbox {
 public:
  void push(Message message);
  // No message follows.
  void close();

  // Null if no message waits and either `wait` is false or the inbox is closed.
  std::shared_ptr<Job> take(bool wait);
  // Set while a message waits that makes an analysis obsolete.
  const CancelFlag& superseded() const { return superseded_; }

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<std::shared_ptr<Job>> waiting_;
  std::shared_ptr<Job> current_;
  size_t superseding_ = 0;
  CancelFlag superseded_{false};
  bool closed_ = false;
};

}  // namespace pravo::lsp
