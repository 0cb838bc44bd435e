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
#include <limits>
#include <optional>
#include <thread>

#include <fmt/format.h>

#include "ir/diagnostics/commands.h"
#include "runtime/support/file_io.h"
#include "tools/pravoc/lsp/framing.h"
#include "tools/pravoc/lsp/server.h"
#include "tools/pravoc/report/report.h"

namespace pravo::lsp {

namespace {

constexpr int kLivenessPeriodMs = 500;
// For the messages that were received before the input ended.
constexpr std::chrono::seconds kDrainTime{3};

// Destructors would race with the other thread, and the server holds nothing that must be saved.
[[noreturn]] void exit_without_client(const char* reason) {
  cli::Session session;
  cli::report_error(session, diag::ClientDisconnected.kind, reason);
  std::_Exit(1);
}

void write_to_client(int output, std::string_view bytes) {
  if (!runtime::write_all(output, bytes)) exit_without_client("the client has closed the output");
}

bool has_process_ended(pid_t process) {
  if (::kill(process, 0) != 0) return errno == ESRCH;
  // A zombie still takes signals. Its state follows the name in parentheses.
  std::string status;
  std::getline(std::ifstream(fmt::format("/proc/{}/stat", process)), status);
  const size_t name_end = status.rfind(')');
  return name_end != std::string::npos && status.compare(name_end, 3, ") Z") == 0;
}

// Reads messages and watches the client while the server works on another thread.
class ClientWatch {
 public:
  ClientWatch(Inbox& inbox, int output) : inbox_(inbox), output_(output) {}

  [[noreturn]] void run() {
    while (true) {
      std::array<pollfd, 2> watched{{{deadline_ ? -1 : STDIN_FILENO, POLLIN, 0}, {output_, 0, 0}}};
      ::poll(watched.data(), watched.size(), kLivenessPeriodMs);
      if (watched[0].revents != 0) {
        read_input();
      } else if (watched[1].revents != 0) {
        // A client may close both streams right after `exit`, which decides the exit code.
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
        exit_without_client("the client has closed the output");
      } else if (process_ && has_process_ended(*process_)) {
        exit_without_client("the client's process has ended");
      } else if (deadline_ && std::chrono::steady_clock::now() > *deadline_) {
        exit_without_client("the input has ended");
      }
    }
  }

 private:
  void read_input() {
    const ssize_t size = ::read(STDIN_FILENO, chunk_.data(), chunk_.size());
    if (size < 0 && (errno == EINTR || errno == EAGAIN)) return;
    if (size <= 0) return end_input();
    frames_.append({chunk_.data(), static_cast<size_t>(size)});
    while (const std::optional<Frame> frame = frames_.next())
      deliver(frame->error.empty() ? parse_message(frame->body)
                                   : Message{.error = {ErrorCode::ParseError, std::string(frame->error)}});
  }

  void deliver(Message message) {
    const Json& process = member(message.params, "processId");
    if (message.method == "initialize" && !process_ && process.is_number_unsigned() && process > 0 &&
        process <= std::numeric_limits<pid_t>::max())
      process_ = process.get<pid_t>();
    const bool is_last = message.method == "exit";
    inbox_.push(std::move(message));
    if (is_last) end_input();
  }

  void end_input() {
    inbox_.close();
    deadline_ = std::chrono::steady_clock::now() + kDrainTime;
  }

  Inbox& inbox_;
  const int output_;
  FrameReader frames_;
  std::array<char, 65536> chunk_{};
  std::optional<pid_t> process_;
  std::optional<std::chrono::steady_clock::time_point> deadline_;
};

}  // namespace

void serve_stdio() {
  std::signal(SIGPIPE, SIG_IGN);
  enable_crash_recovery();
  // Whatever else writes to standard output cannot corrupt the protocol.
  const int output = ::fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
  if (output < 0) exit_without_client("cannot write to standard output");
  ::dup2(STDERR_FILENO, STDOUT_FILENO);

  Inbox inbox;
  std::thread([&] { ClientWatch(inbox, output).run(); }).detach();
  std::_Exit(
      run_server(inbox, [&](const std::string& body) { write_to_client(output, frame_header(body.size()) + body); }));
}

}  // namespace pravo::lsp
