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

bool waits_for_analysis(const Message& request) {
  return request.method == "textDocument/codeAction" || request.method == "textDocument/inlayHint" ||
         request.method == "textDocument/documentSymbol";
}

void Inbox::interrupt_for(Job& job) {
  if (std::exchange(job.interrupts, true)) return;
  ++interrupting_;
  interrupted_ = true;
}

// An interrupted analysis starts again, so a stream of requests could keep it from ever finishing.
void Inbox::interrupt_once_for(Job& request) {
  if (std::exchange(request_may_interrupt_, false)) interrupt_for(request);
}

void Inbox::push(Message message) {
  const std::lock_guard lock(mutex_);
  if (message.kind == Message::Kind::Notification && message.method == "$/cancelRequest") {
    const Json& id = member(message.params, "id");
    if (current_ != nullptr && current_->message.id == id) cancel_job(*current_, ErrorCode::RequestCancelled);
    for (const std::shared_ptr<Job>& job : waiting_) {
      if (job->message.id != id) continue;
      cancel_job(*job, ErrorCode::RequestCancelled);
      interrupt_once_for(*job);
    }
    return;
  }
  Job& job = *waiting_.emplace_back(std::make_shared<Job>());
  job.message = std::move(message);
  request_may_interrupt_ |= job.message.kind == Message::Kind::Notification;
  if (supersedes_analysis(job.message)) {
    interrupt_for(job);
    // Editors ask for these unprompted. They may take full checks, which would delay the diagnostics.
    if (current_ != nullptr &&
        (current_->message.method == "textDocument/inlayHint" || current_->message.method == "textDocument/codeAction"))
      cancel_job(*current_, ErrorCode::ContentModified);
  } else if (job.message.kind == Message::Kind::Request && !waits_for_analysis(job.message)) {
    interrupt_once_for(job);
  }
  changed_.notify_one();
}

void Inbox::close() {
  const std::lock_guard lock(mutex_);
  closed_ = true;
  changed_.notify_one();
}

std::shared_ptr<Job> Inbox::take(Deadline deadline) {
  std::unique_lock lock(mutex_);
  current_ = nullptr;
  const auto is_ready = [this] { return closed_ || !waiting_.empty(); };
  if (receive_) {
    lock.unlock();
    // Also when a message waits, since a later one may cancel it.
    receive_(std::chrono::steady_clock::now());
    while (!is_ready() && (!deadline || std::chrono::steady_clock::now() < *deadline)) receive_(deadline);
  } else if (deadline) {
    changed_.wait_until(lock, *deadline, is_ready);
  } else {
    changed_.wait(lock, is_ready);
  }
  if (waiting_.empty()) return nullptr;
  current_ = std::move(waiting_.front());
  waiting_.pop_front();
  if (current_->interrupts) interrupted_ = --interrupting_ > 0;
  return current_;
}

}  // namespace pravo::lsp
