// pravoc's own log (TF_LOG, TF_LOG_CORE): the stages of a command. Its lines are not redacted, so they hold names and
// counts, but no values and no command-line arguments.
#pragma once

#include <string_view>

namespace pravo::cli {

// Call it once, in the working directory of the command.
void open_core_log();

void log_stage(std::string_view message);

}  // namespace pravo::cli
