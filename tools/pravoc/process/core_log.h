// Connects the logs (runtime/support/log.h) to the process.
#pragma once

#include <string_view>

namespace pravo::cli {

// Call it once, in the working directory of the command.
void open_core_log();

// To standard error, from any thread.
void write_log_line(std::string_view line);

}  // namespace pravo::cli
