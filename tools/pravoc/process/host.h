// This process as the host of the driver.
#pragma once

#include "tools/pravoc/process/core_log.h"
#include "tools/pravoc/process/interrupts.h"
#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

inline driver::Host process_host(const Session& session) {
  return {Environment(), process_signals(), session.add_providers, print_note, write_log_line};
}

}  // namespace pravo::cli
