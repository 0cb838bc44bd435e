// One SSH connection, used by one thread at a time. libssh runs in its non-blocking mode, so all waiting happens in
// wait(), which also sends keep-alives.
#pragma once

#include <poll.h>

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "runtime/ssh/library.h"
#include "runtime/ssh/socket.h"

namespace pravo::ssh {

class Stream;

class Session {
 public:
  // What carries a session that goes through a bastion host.
  struct Carrier {
    std::unique_ptr<Session> session;
    std::unique_ptr<Stream> stream;  // to the peer of the session's socket
  };

  // `socket` is connected. The handshake is left to connect().
  Session(Socket socket, Carrier carrier, std::chrono::milliseconds max_silence);
  ~Session();
  Session(const Session&) = delete;
  Session& operator=(const Session&) = delete;

  ssh_session get() const { return session_; }
  // For a caller that talks to the server by itself, in place of libssh.
  int socket() const { return socket_.get(); }
  // From now on wait() passes packets to the channels, and sends keep-alives.
  void logged_in();
  // From now on a silent server is no failure: only the end of the connection is. `notify` is called once for each
  // silence.
  void outlast_silence(std::function<void()> notify);

  // Waits until the server has sent something, one of `files` is ready, or `limit` has passed. A failure is final.
  Status wait(std::vector<pollfd>& files, std::chrono::milliseconds limit);
  // Calls `is_done` after each wait. Any failure that `check` returns ends the waiting.
  Status wait_until(const std::function<bool()>& is_done, const std::function<Status()>& check);

  // Whether libssh has output that the socket has not taken yet.
  bool is_congested() const { return (libssh().ssh_get_status(session_) & SSH_WRITE_PENDING) != 0; }
  bool is_lost() const;
  std::string error() const { return libssh().ssh_get_error(session_); }
  Failure loss() const { return {Failure::Kind::Network, "the connection was lost: " + error()}; }

 private:
  void poll_through_carrier(std::vector<pollfd>& files, std::chrono::milliseconds limit);
  void handle_packets();
  Status keep_alive();

  Carrier carrier_;
  Socket socket_;
  int lent_socket_;  // libssh's duplicate of `socket_`
  ssh_session session_;
  ssh_event event_ = nullptr;
  ssh_counter_struct traffic_{};
  uint64_t seen_bytes_ = 0;  // received until the end of the last wait
  std::chrono::milliseconds max_silence_;
  Clock::time_point heard_at_ = Clock::now();
  std::optional<Clock::time_point> asked_at_;  // of the unanswered keep-alive
  std::function<void()> on_silence_;
  bool is_silent_ = false;
};

}  // namespace pravo::ssh
