#include "tools/pravoc/process/core_log.h"

#include <cstdio>
#include <functional>
#include <memory>

#include "tools/driver/run/provider_log.h"
#include "tools/pravoc/terminal/streams.h"

namespace pravo::cli {

void open_core_log() {
  // The commands that run providers report a log file that cannot be written.
  Diagnostics ignored;
  const std::shared_ptr<provider::RunLog> log = driver::open_log(Environment(), "TF_LOG_CORE", write_log_line, ignored);
  if (log) runtime::set_log(log->level(), std::bind_front(&provider::RunLog::write_unredacted, log));
}

void write_log_line(std::string_view line) { write_stream(stderr, line); }

}  // namespace pravo::cli
