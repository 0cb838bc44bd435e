#include "runtime/support/log.h"

#include <utility>

namespace pravo::runtime {

namespace {

struct ProcessLog {
  LogLevel level = LogLevel::Off;
  std::function<void(LogLevel, std::string_view)> write;
};

ProcessLog& process_log() {
  static ProcessLog log;
  return log;
}

}  // namespace

void set_log(LogLevel level, std::function<void(LogLevel, std::string_view)> write) {
  process_log() = {level, std::move(write)};
}

bool is_logged(LogLevel level) { return level >= process_log().level; }

void write_log(LogLevel level, std::string_view message) {
  if (is_logged(level)) process_log().write(level, message);
}

}  // namespace pravo::runtime
