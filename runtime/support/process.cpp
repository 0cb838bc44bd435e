#include "runtime/support/process.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <string.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <thread>

#include <fmt/format.h>

#include "runtime/support/spawn.h"

namespace pravo::install {

namespace {

using runtime::FileHandle;
using runtime::Pipe;

constexpr size_t kMostErrors = 64 << 10;
constexpr std::chrono::seconds kGrace{2};

void end_child(pid_t child, bool with_group) {
  const pid_t target = with_group ? -child : child;
  ::kill(target, SIGTERM);
  const auto until = std::chrono::steady_clock::now() + kGrace;
  while (std::chrono::steady_clock::now() < until) {
    siginfo_t info{};
    if (::waitid(P_PID, static_cast<id_t>(child), &info, WEXITED | WNOHANG | WNOWAIT) == 0 && info.si_pid == child)
      break;
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
  ::kill(target, SIGKILL);
}

// A file in memory, so that the program can read it at its own pace, or not at all.
FileHandle open_input(std::string_view text) {
  if (text.empty()) return FileHandle(::open("/dev/null", O_RDONLY | O_CLOEXEC));
  FileHandle file(::memfd_create("input", MFD_CLOEXEC));
  if (!file.valid() || !runtime::write_all(file.get(), text) || ::lseek(file.get(), 0, SEEK_SET) != 0) return {};
  return file;
}

// Reads what there is now; false at the end. It may be a secret, of which no copy shall stay behind.
bool drain(int fd, std::string& out) {
  constexpr size_t kPiece = 16384;
  const size_t before = out.size();
  if (out.capacity() < before + kPiece) {
    std::string larger;
    larger.reserve(2 * (before + kPiece));
    larger = out;
    ::explicit_bzero(out.data(), before);
    out.swap(larger);
  }
  out.resize(before + kPiece);
  const ssize_t size = ::read(fd, out.data() + before, kPiece);
  const int code = errno;
  out.resize(before + static_cast<size_t>(std::max<ssize_t>(size, 0)));
  return size > 0 || (size < 0 && code == EINTR);
}

FileHandle open_foreground_terminal() {
  FileHandle terminal(::open("/dev/tty", O_RDWR | O_CLOEXEC));
  if (terminal.valid() && ::tcgetpgrp(terminal.get()) != ::getpgrp()) terminal.reset();
  return terminal;
}

}  // namespace

bool has_foreground_terminal() { return open_foreground_terminal().valid(); }

ProcessResult run_process(const std::vector<std::string>& command, const ProcessOptions& options) {
  ProcessResult result;
  Pipe output;
  Pipe errors;
  FileHandle input = open_input(options.input);
  if (!output.valid() || !errors.valid() || !input.valid()) {
    result.fault = fmt::format("cannot start `{}`: {}", command[0], runtime::error_text(errno));
    return result;
  }
  runtime::SpawnOptions how;
  how.environment = options.environment;
  how.variables = options.variables;
  how.directory = options.directory;
  how.input = input.get();
  how.output = output.write.get();
  how.errors = errors.write.get();
  // It ends with its children, Ctrl-C reaches it through us only, and without a terminal it cannot wait for a password.
  if (!options.shares_terminal) how.group = runtime::SpawnOptions::Group::OwnSession;
  const FileHandle terminal = options.may_prompt ? open_foreground_terminal() : FileHandle();
  if (terminal.valid()) {
    how.input = how.errors = terminal.get();
    how.group = runtime::SpawnOptions::Group::Inherited;
  }
  how.shell_fallback = true;
  const auto [child, error] = runtime::spawn(command, how);
  if (error != 0) {
    result.fault = error == ENOENT ? fmt::format("program `{}` not found", command[0])
                                   : fmt::format("cannot start `{}`: {}", command[0], runtime::error_text(error));
    return result;
  }
  output.write.reset();
  errors.write.reset();

  std::array<pollfd, 2> open{{{output.read.get(), POLLIN, 0}, {errors.read.get(), POLLIN, 0}}};
  bool stopped = false;
  while (open[0].fd >= 0 || open[1].fd >= 0) {
    if (!stopped && options.stop != nullptr && *options.stop != 0) {
      end_child(child, how.group != runtime::SpawnOptions::Group::Inherited);
      stopped = true;
      break;
    }
    ::poll(open.data(), open.size(), 100);
    if (open[0].revents != 0 && !drain(open[0].fd, result.output)) open[0].fd = -1;
    if (open[1].revents != 0 && !drain(open[1].fd, result.errors)) open[1].fd = -1;
    if (!options.all_errors && result.errors.size() > 2 * kMostErrors)
      result.errors.erase(0, result.errors.size() - kMostErrors);
  }
  int status = 0;
  while (::waitpid(child, &status, 0) < 0 && errno == EINTR) {
  }
  if (stopped)
    result.fault = "interrupted";
  else if (WIFEXITED(status))
    result.exit_code = WEXITSTATUS(status);
  else
    result.fault = fmt::format("`{}` was killed by signal {}", command[0], WTERMSIG(status));
  return result;
}

}  // namespace pravo::install
