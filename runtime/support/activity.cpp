#include "runtime/support/activity.h"

#include <unistd.h>

#include <atomic>

#include <fmt/format.h>

#include "runtime/support/log.h"

namespace pravo::runtime {

namespace {

std::atomic<Timeline*> active_timeline = nullptr;
thread_local Span* object_span = nullptr;

void log_span(const Span& span, std::string_view event) {
  write_log(LogLevel::Debug,
            fmt::format("{}{}{}: {}: {}", span.address, span.address.empty() || span.callee.empty() ? "" : ": ",
                        span.callee, span.operation, event));
}

}  // namespace

Timeline::Timeline() { active_timeline = this; }

Timeline::~Timeline() {
  active_timeline = nullptr;
  current_chain() = nullptr;
}

Timeline* Timeline::active() { return active_timeline; }

void Timeline::begin_phase(std::string name) {
  const std::lock_guard lock(mutex_);
  if (name == phases.back()) return;
  phases.push_back(std::move(name));
  current_chain() = nullptr;
}

const Span* Timeline::add(Span span) {
  const std::lock_guard lock(mutex_);
  span.phase = phases.size() - 1;
  return &spans.emplace_back(std::move(span));
}

const Span*& current_chain() {
  thread_local const Span* chain = nullptr;
  return chain;
}

bool is_tracing() { return active_timeline != nullptr || is_logged(LogLevel::Debug); }

Activity::Activity(std::string_view address, std::string_view callee, std::string_view operation)
    : outer_(object_span) {
  if (!is_tracing()) return;
  Span& span = span_.emplace(Span{std::string(address), std::string(callee), std::string(operation)});
  if (address.empty() && outer_ != nullptr) span.address = outer_->address;
  if (callee.empty()) object_span = &span;
  span.thread = ::gettid();
  span.predecessor = current_chain();
  span.start = Span::Clock::now();
  log_span(span, "started");
}

Activity::~Activity() {
  if (!span_) return;
  Span& span = *span_;
  object_span = outer_;
  span.duration = Span::Clock::now() - span.start;
  span.chain = span.duration + (span.predecessor == nullptr ? Span::Clock::duration() : span.predecessor->chain);
  if (outer_ != nullptr) outer_->in_calls += span.duration;
  log_span(span, fmt::format("{} after {} ms", result, span.duration / std::chrono::milliseconds(1)));
  if (Timeline* timeline = active_timeline)
    if (const Span* added = timeline->add(std::move(span)); added->callee.empty()) current_chain() = added;
}

std::string_view loggable_setting(std::string_view text) { return object_span == nullptr ? text : "(as configured)"; }

}  // namespace pravo::runtime
