// pravoc's own log (TF_LOG, TF_LOG_CORE). Its lines are written at once and are not redacted, so they hold names and
// counts, but no values and no command-line arguments.
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>

namespace pravo::runtime {

enum class LogLevel : uint8_t { Trace, Debug, Info, Warn, Error, Off };

// There is one for the process. Set it before any thread starts; any thread calls `write`.
void set_log(LogLevel level, std::function<void(LogLevel, std::string_view)> write);
bool is_logged(LogLevel level);
void write_log(LogLevel level, std::string_view message);

}  // namespace pravo::runtime
