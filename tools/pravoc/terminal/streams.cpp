#include "tools/pravoc/terminal/streams.h"

#include <atomic>
#include <string>

#include "runtime/support/file_io.h"

namespace pravo::cli {

namespace {

constexpr std::string_view kEraseLine = "\r\x1b[J";

std::atomic<bool> lost_output{false};
std::atomic<bool> has_status_line{false};

}  // namespace

void write_stream(std::FILE* stream, std::string_view text) {
  // Other streams are not shared, and their owners ask stdio for errors.
  const bool is_standard = stream == stdout || stream == stderr;
  ::flockfile(stream);
  if (is_standard && has_status_line.exchange(false)) runtime::write_all(::fileno(stderr), kEraseLine);
  if (!is_standard) std::fwrite(text.data(), 1, text.size(), stream);
  std::fflush(stream);
  if (is_standard && !runtime::write_all(::fileno(stream), text) && stream == stdout) lost_output = true;
  ::funlockfile(stream);
}

void show_status_line(std::string_view text) {
  ::flockfile(stdout);
  ::flockfile(stderr);
  if (has_status_line.exchange(!text.empty()) || !text.empty())
    runtime::write_all(::fileno(stderr), std::string(kEraseLine).append(text));
  ::funlockfile(stderr);
  ::funlockfile(stdout);
}

bool has_lost_output() { return std::fflush(stdout) != 0 || std::ferror(stdout) != 0 || lost_output; }

}  // namespace pravo::cli
