// What the providers of a run log, for a user who asked for it (TF_LOG). What cannot hold a value is written at once.
// The rest is kept until somebody who knows the run's secrets has taken these out.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

#include "runtime/provider/log_entry.h"

namespace pravo::provider {

using runtime::LogLevel;
// In any case of letters; nothing for another word.
std::optional<LogLevel> find_log_level(std::string_view name);

enum class LogFormat : uint8_t { Text, Json };

class RunLog {
 public:
  // `write` gets each line of `level` and above, with its line break, on any thread.
  RunLog(LogLevel level, std::function<void(std::string_view)> write, LogFormat format = LogFormat::Text)
      : level_(level), format_(format), write_(std::move(write)) {}

  LogLevel level() const { return level_; }

  // A line of a plugin's standard error, hclog's JSON or plain text; from any thread. Beyond 64 MiB the oldest go.
  void add(std::string_view provider, std::string_view line);
  // Writes what was kept, each line after `hide` has had the provider's words in it.
  void hand_on(const std::function<void(std::string&)>& hide);
  void discard();
  // Writes a line of pravoc's own at once. It must not contain a value.
  void write_unredacted(LogLevel level, std::string_view message);

  // The number of lines that were added so far.
  size_t position();
  // A pre-flight check has read an object whose secrets nobody knows. Until discard(), lines from `position` on are
  // written only if they say that they belong to a call that reads nothing.
  void withhold_from(size_t position);

 private:
  struct Line {
    std::string head;  // time, level and provider
    LogEntry entry;
  };
  void write_note(std::string_view message);

  const LogLevel level_;
  const LogFormat format_;
  const std::function<void(std::string_view)> write_;
  std::mutex mutex_;
  std::deque<Line> lines_;
  size_t bytes_ = 0;
  size_t dropped_ = 0;
  size_t added_ = 0;
  size_t withheld_from_ = SIZE_MAX;
};

}  // namespace pravo::provider
