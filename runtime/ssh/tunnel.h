// Local TCP ports that lead through an SSH server. They stay open when the session is lost, and the next client gets a
// new one.
#pragma once

#include <atomic>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "runtime/ssh/connect.h"
#include "runtime/ssh/stream.h"

namespace pravo::ssh {

struct Forward {
  std::string name;
  Address remote;  // as the server sees it
  Socket listener{};
  std::string refusal{};  // why the server did not reach `remote` for the latest client
};

class Tunnel {
 public:
  Tunnel(Target target, std::vector<Forward> forwards, ConnectOptions options)
      : target_(std::move(target)), forwards_(std::move(forwards)), options_(std::move(options)) {}
  ~Tunnel() { close(); }
  Tunnel(const Tunnel&) = delete;
  Tunnel& operator=(const Tunnel&) = delete;

  // Connects, and then serves the clients on a thread.
  Status open();
  // Ends all connections. Returns the faults that may have made a client fail.
  std::vector<std::string> close();

 private:
  struct Client {
    Forward* forward;
    Socket socket;  // until it has a stream
    std::unique_ptr<Stream> stream{};
    unsigned lost_sessions = 0;
  };

  void serve();
  void accept_clients(Forward& forward);
  bool transfer(Client& client, short ready);
  void lose_session(const Failure& failure);
  void reconnect();

  Target target_;
  std::vector<Forward> forwards_;
  const ConnectOptions options_;
  std::unique_ptr<Session> session_;
  std::vector<Client> clients_;
  Clock::time_point accepts_from_;
  std::string last_loss_;  // of a session that had clients
  std::string reconnect_failure_;
  Socket wake_sender_;
  Socket wake_receiver_;
  std::atomic<bool> is_closing_ = false;
  std::thread thread_;
};

}  // namespace pravo::ssh
