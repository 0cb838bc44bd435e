#include "tools/pravoc/terminal/streams.h"

#include <atomic>

#include "runtime/support/file_io.h"

namespace pravo::cli {

namespace {

std::atomic<bool> lost_output{false};

}  // namespace

void write_stream(std::FILE* stream, std::string_view text) {
  const int descriptor = ::fileno(stream);  // negative for a stream in memory
  ::flockfile(stream);
  if (descriptor < 0) std::fwrite(text.data(), 1, text.size(), stream);
  std::fflush(stream);
  if (descriptor >= 0 && !runtime::write_all(descriptor, text) && stream == stdout) lost_output = true;
  ::funlockfile(stream);
}

bool has_lost_output() { return std::fflush(stdout) != 0 || std::ferror(stdout) != 0 || lost_output; }

}  // namespace pravo::cli
