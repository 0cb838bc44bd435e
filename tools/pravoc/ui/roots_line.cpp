#include "tools/pravoc/ui/roots_line.h"

#include <chrono>
#include <condition_variable>
#include <mutex>

#include <fmt/format.h>

#include "ir/base/duration.h"
#include "tools/pravoc/terminal/live_area.h"
#include "tools/pravoc/terminal/streams.h"

namespace pravo::cli {

RootsLine::RootsLine(std::string_view phase, Session& session, driver::PreviewHost& host) {
  // Another program may write to the terminal what it gets through a pipe, and would not take the line away first.
  if (session.display.concise || !session.out().interactive() || !LiveArea(session.err()).possible()) return;
  host.progress = [this](size_t done, size_t total) {
    done_ = done;
    total_ = total;
  };
  drawer_ =
      std::jthread([this, phase, &session](const std::stop_token& stop) { draw_until(stop, phase, session.err()); });
}

void RootsLine::draw_until(const std::stop_token& stop, std::string_view phase, const Terminal& terminal) const {
  constexpr std::chrono::milliseconds kBetweenDraws{250};
  const auto begun = std::chrono::steady_clock::now();
  std::mutex mutex;
  std::unique_lock lock(mutex);
  std::condition_variable_any stopped;
  while (!stopped.wait_for(lock, stop, kBetweenDraws, [&] { return stop.stop_requested(); })) {
    if (total_ == 0) continue;
    const std::string text = fmt::format("{}: {} of {} roots done, {}", phase, done_.load(), total_.load(),
                                         format_seconds(std::chrono::steady_clock::now() - begun));
    show_status_line(terminal.paint(Style::Faint, fit_columns(text, terminal.size().columns - 1, Cut::End)));
  }
  show_status_line("");
}

}  // namespace pravo::cli
