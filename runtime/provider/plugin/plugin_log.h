// What a plugin writes to its standard error: log lines in hclog's JSON, mixed with plain text. It is read as fast as
// it comes, since a full pipe would stop the plugin, and only what may explain a crash is kept.
#pragma once

#include <deque>
#include <functional>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

#include "runtime/provider/log_entry.h"

namespace pravo::provider {

class PluginLog {
 public:
  using OnLine = std::function<void(std::string_view)>;
  // `on_line` gets every line outside the dumps of requests; it may be empty.
  explicit PluginLog(OnLine on_line = {}) : on_line_(std::move(on_line)) {}

  // Pieces as they arrive, of any length; from any thread.
  void write(std::string_view text);
  // The beginning of a panic; else the last errors, or the last plain lines. Not more than a screen, without final line
  // break. It may hold anything that the plugin was given.
  std::string last_words();
  void clear();

 private:
  void line(std::string_view text);

  static constexpr size_t kLongest = 4096;           // of a line; the rest is dropped
  static constexpr size_t kLongestLogged = 1 << 20;  // the same for `on_line`, which needs whole objects
  static constexpr size_t kPanicLines = 12;
  static constexpr size_t kLastLines = 8;

  const OnLine on_line_;
  std::mutex mutex_;
  std::string rest_;  // a line that has not ended
  HttpDumps dumps_;
  bool too_long_ = false;
  bool panicked_ = false;
  std::vector<std::string> panic_;
  std::deque<std::string> errors_;
  std::deque<std::string> plain_;
};

}  // namespace pravo::provider
