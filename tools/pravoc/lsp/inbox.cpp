#include "tools/pravoc/lsp/inbox.h"

#include <utility>

namespace pravo::lsp {

namespace {

bool supersedes_analysis(const Message& message) {
  return message.method == "textDocument/didChange" || message.method == "shutdown" || message.method == "exit";
}

void cancel_job(Job& job, ErrorCode reason) {
  if (job.message.kind != Message::Kind::Request || job.cancelled) return;
  job.reason = reason;
  job.cancelled = true;
}

}  // namespace

void Inbox::push(Message message) {
  const std::lock_guard lock(mutex_);
  if (message.kind == Message::Kind::Notification && message.method == "$/cancelRequest") {
    const Json& id = member(message.params, "id");
    if (current_ != nullptr && current_->message.id == id) cancel_job(*current_, ErrorCode::RequestCancelled);
    for (const std::shared_ptr<Job>& job : waiting_)
      if (job->message.id == id) cancel_job(*job, ErrorCode::RequestCancelled);
    return;
  }
  if (supersedes_analysis(message)) {
    ++superseding_;
    superseded_ = true;
    // Editors ask for hints after each keystroke. They take a full compilation, which would delay the diagnostics.
    if (current_ != nullptr && current_->message.method == "textDocument/inlayHint")
      cancel_job(*current_, ErrorCode::ContentModified);
  }
  waiting_.push_back(std::make_shared<Job>());
  waiting_.back()->message = std::move(message);
  changed_.notify_one();
}

void Inbox::close() {
  const std::lock_guard lock(mutex_);
  closed_ = true;
  changed_.notify_one();
}

std::shared_ptr<Job> Inbox::take(bool wait) {
  std::unique_lock lock(mutex_);
  current_ = nullptr;
  if (wait) changed_.wait(lock, [this] { return closed_ || !waiting_.empty(); });
  if (waiting_.empty()) return nullptr;
  current_ = std::move(waiting_.front());
  waiting_.pop_front();
  if (supersedes_analysis(current_->message)) superseded_ = --superseding_ > 0;
  return current_;
}

}  // namespace pravo::lsp
