#include "tools/pravoc/process/core_log.h"

#include <cstdio>
#include <memory>

#include "tools/driver/run/provider_log.h"
#include "tools/pravoc/terminal/streams.h"

namespace pravo::cli {

namespace {

std::unique_ptr<provider::RunLog>& core_log() {
  static std::unique_ptr<provider::RunLog> log;
  return log;
}

}  // namespace

void open_core_log() {
  // A log file that cannot be written fails the commands that run providers, and no others.
  Diagnostics ignored;
  core_log() = driver::open_log(
      Environment(), "TF_LOG_CORE", [](std::string_view line) { write_stream(stderr, line); }, ignored);
}

void log_stage(std::string_view message) {
  if (core_log()) core_log()->write_unredacted(provider::LogLevel::Info, message);
}

}  // namespace pravo::cli
