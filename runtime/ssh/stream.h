// A local socket that the SSH server connects to a target: a client of a tunnel, or a session through a bastion host.
#pragma once

#include <cstdint>
#include <string>

#include "runtime/ssh/channel.h"

namespace pravo::ssh {

class Stream {
 public:
  enum class Phase : uint8_t { Opening, Open, Refused };

  Stream(Session& session, Socket socket, Address target)
      : session_(session), channel_(session), socket_(std::move(socket)), target_(std::move(target)) {}

  // What to pass to Session::wait().
  pollfd interest() const;
  // Moves the bytes that can move now. `ready` are the events of that wait. False: the stream has ended.
  bool transfer(short ready);

  Phase phase() const { return phase_; }
  // The server's reason.
  const std::string& refusal() const { return refusal_; }
  // Nothing was read from it while the stream is opening, so another session can take it over.
  Socket take_socket() { return std::move(socket_); }

 private:
  void open();
  bool upload(bool is_readable);
  bool download();

  Session& session_;
  Channel channel_;
  Socket socket_;
  Address target_;
  Phase phase_ = Phase::Opening;
  std::string refusal_;
  std::string outbox_;
  bool upload_ended_ = false;
  bool download_ended_ = false;
};

}  // namespace pravo::ssh
