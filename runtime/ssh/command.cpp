#include "runtime/ssh/command.h"

#include "runtime/ssh/channel.h"

namespace pravo::ssh {

namespace {

constexpr int kTerminalColumns = 80;
constexpr int kTerminalRows = 40;
constexpr std::chrono::seconds kFirstEofPause{1};
// With `MaxSessions 1`, sshd refuses a channel until it has cleaned up after the previous one.
constexpr int kMaxOpenAttempts = 4;

class Execution {
 public:
  Execution(Session& session, const Command& command) : session_(session), command_(command), channel_(session) {}

  Status open() {
    return request("open a session", [this] { return libssh().ssh_channel_open_session(channel_.get()); });
  }

  CommandResult run() {
    if (Status failure = start()) return {failure};
    if (Status failure = wait_until([this] { return exchange_data(); })) {
      // Not every server passes signals on; then the command notices the end of the connection.
      if (failure->kind == Failure::Kind::Cancelled) libssh().ssh_channel_request_send_signal(channel_.get(), "INT");
      return {failure};
    }
    const std::optional<int> status = channel_.exit_status();
    if (!status) return {Failure{Failure::Kind::Permanent, "the command was killed, or its session was closed"}};
    if (*status == 0 && !input_.empty())
      return {Failure{Failure::Kind::Permanent, "the command ended before it had read its input"}};
    return {{}, *status};
  }

 private:
  Status wait_until(const std::function<bool()>& is_done) {
    return session_.wait_until(is_done, [this] {
      return command_.is_cancelled() ? Failure{Failure::Kind::Cancelled, "it was interrupted"} : Status();
    });
  }

  Status request(std::string_view what, const std::function<int()>& call) {
    int answer = SSH_AGAIN;
    if (Status failure = wait_until([&] { return (answer = call()) != SSH_AGAIN || channel_.is_closed(); }))
      return failure;
    // A script that reboots the machine may have ended together with the connection.
    if (answer == SSH_OK || channel_.exit_status()) return {};
    return session_.is_lost() ? session_.loss()
                              : Failure{Failure::Kind::Permanent, "the host refused to " + std::string(what)};
  }

  Status start() {
    ssh_channel handle = channel_.get();
    if (command_.in_terminal) {
      Status failure = request("allocate a terminal", [&] {
        return libssh().ssh_channel_request_pty_size(handle, "xterm", kTerminalColumns, kTerminalRows);
      });
      // A server that allows no terminal still runs the command.
      if (failure && failure->kind != Failure::Kind::Permanent) return failure;
      has_terminal_ = !failure;
    }
    return request("run the command", [&] { return libssh().ssh_channel_request_exec(handle, command_.text.c_str()); });
  }

  // Returns whether the command has ended.
  bool exchange_data() {
    for (size_t sent = 1; sent > 0 && !session_.is_congested(); input_.remove_prefix(sent))
      sent = channel_.write(input_);
    if (input_.empty()) end_input();
    for (std::string_view data; !(data = channel_.received()).empty(); channel_.consume(data.size())) {
      command_.on_output(data);
      quiet_since_ = Clock::now();
      eof_pause_ = kFirstEofPause;
    }
    return channel_.is_closed() || (channel_.exit_status() && (channel_.has_eof() || session_.is_lost()));
  }

  // The input of a terminal cannot be closed, and Ctrl-D ends only one read.
  void end_input() {
    if (!has_terminal_) return channel_.send_eof();
    if (Clock::now() - quiet_since_ < eof_pause_) return;
    channel_.write("\x04");
    quiet_since_ = Clock::now();
    eof_pause_ *= 2;
  }

  Session& session_;
  const Command& command_;
  Channel channel_;
  std::string_view input_ = command_.input;
  bool has_terminal_ = false;
  Clock::time_point quiet_since_ = Clock::now();
  std::chrono::seconds eof_pause_ = kFirstEofPause;
};

}  // namespace

CommandResult execute(Session& session, const Command& command) {
  for (int attempt = 1;; ++attempt) {
    Execution execution(session, command);
    const Status failure = execution.open();
    if (!failure) return execution.run();
    if (failure->kind != Failure::Kind::Permanent || attempt == kMaxOpenAttempts) return {failure};
  }
}

}  // namespace pravo::ssh
