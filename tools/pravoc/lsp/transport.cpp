#include "tools/pravoc/lsp/transport.h"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <thread>

#include <fmt/format.h>

#include "tools/pravoc/lsp/client_link.h"
#include "tools/pravoc/lsp/server.h"

namespace pravo::lsp {

namespace {

bool has_process_ended(pid_t process) {
  if (::kill(process, 0) != 0) return errno == ESRCH;
  // A zombie still takes signals. Its state follows the name in parentheses.
  std::string status;
  std::getline(std::ifstream(fmt::format("/proc/{}/stat", process)), status);
  const size_t name_end = status.rfind(')');
  return name_end != std::string::npos && status.compare(name_end, 3, ") Z") == 0;
}

// Reads messages and watches the client while the server works on another thread.
[[noreturn]] void watch_client(Inbox& inbox, int output) {
  ClientInput input(inbox);
  std::array<char, 65536> chunk{};
  while (true) {
    std::array<pollfd, 2> watched{{{input.has_ended() ? -1 : STDIN_FILENO, POLLIN, 0}, {output, 0, 0}}};
    ::poll(watched.data(), watched.size(), static_cast<int>(kLivenessPeriod.count()));
    if (watched[0].revents != 0) {
      const ssize_t size = ::read(STDIN_FILENO, chunk.data(), chunk.size());
      if (size > 0)
        input.receive({chunk.data(), static_cast<size_t>(size)});
      else if (size == 0 || (errno != EINTR && errno != EAGAIN))
        input.end();
    } else if (watched[1].revents != 0) {
      // A client may close both streams right after `exit`, which decides the exit code.
      std::this_thread::sleep_for(std::chrono::milliseconds(100));
      exit_without_client("the client has closed the output");
    } else {
      input.exit_if_abandoned(has_process_ended);
    }
  }
}

}  // namespace

void serve_stdio() {
  std::signal(SIGPIPE, SIG_IGN);
  enable_crash_recovery();
  // Whatever else writes to standard output cannot corrupt the protocol.
  const int output = ::fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
  if (output < 0) exit_without_client("cannot write to standard output");
  ::dup2(STDERR_FILENO, STDOUT_FILENO);

  Inbox inbox;
  std::thread([&] { watch_client(inbox, output); }).detach();
  std::_Exit(run_server(inbox, [&](const std::string& body) { send_to_client(output, body); }));
}

}  // namespace pravo::lsp
