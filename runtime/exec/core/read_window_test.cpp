#include "runtime/exec/core/read_window.h"

#include <functional>

#include <doctest/doctest.h>

namespace pravo::runtime {

namespace {

// Fills the window with reads, which all end after the latency of that width. Returns the last width.
unsigned settle_window(ReadWindow& window, const std::function<int(unsigned)>& milliseconds_at) {
  ReadWindow::Clock::time_point now;
  for (int wave = 0; wave < 12; ++wave) {
    std::vector<ReadWindow::Ticket> tickets;
    while (window.admits("a")) tickets.push_back(window.start("a", now));
    const std::chrono::milliseconds latency(milliseconds_at(window.width()));
    now += latency;
    for (const ReadWindow::Ticket& ticket : tickets) window.finish(ticket, latency, now);
  }
  return window.width();
}

}  // namespace

TEST_CASE("a read window widens only while the latency holds") {
  ReadWindow steady(10);
  CHECK(settle_window(steady, [](unsigned) { return 100; }) == ReadWindow::kWidest);
  ReadWindow limited(10);
  CHECK(settle_window(limited, [](unsigned width) { return width > 20 ? 500 : 100; }) <= 25);
}

}  // namespace pravo::runtime
