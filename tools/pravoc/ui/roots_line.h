// The last line of a terminal while several roots run: "Planning: 3 of 12 roots done, 8s".
#pragma once

#include <atomic>
#include <string_view>
#include <thread>

#include "tools/driver/preview/root_runs.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

class RootsLine {
 public:
  // Follows the progress of `host`, which must not be used once this is gone.
  RootsLine(std::string_view phase, Session& session, driver::PreviewHost& host);

 private:
  void draw_until(const std::stop_token& stop, std::string_view phase, const Terminal& terminal) const;

  std::atomic<size_t> done_ = 0;
  std::atomic<size_t> total_ = 0;
  std::jthread drawer_;
};

}  // namespace pravo::cli
