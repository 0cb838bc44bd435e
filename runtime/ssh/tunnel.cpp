#include "runtime/ssh/tunnel.h"

#include <sys/socket.h>

#include <cerrno>

#include <fmt/format.h>

namespace pravo::ssh {

namespace {

// Further clients wait in the listen queue. The run needs descriptors for its state too.
constexpr size_t kMaxClients = 500;
// A server that drops each session right after the login must not be dialled in a loop.
constexpr unsigned kMaxLostSessions = 3;
// After an interrupt, a lease may still have to be revoked through the tunnel.
constexpr std::chrono::seconds kReconnectAfterInterrupt{3};
constexpr std::chrono::milliseconds kIdleWake{500};

}  // namespace

Status Tunnel::open() {
  if (Status failure = make_socket_pair(wake_sender_, wake_receiver_)) return failure;
  if (Status failure = connect(target_, nullptr, options_, session_)) return failure;
  thread_ = std::thread([this] { serve(); });
  return {};
}

std::vector<std::string> Tunnel::close() {
  if (!thread_.joinable()) return {};
  is_closing_ = true;
  ::shutdown(wake_sender_.get(), SHUT_WR);
  thread_.join();
  std::vector<std::string> faults;
  if (!last_loss_.empty()) faults.push_back("open connections of the tunnel were reset: " + last_loss_);
  if (!reconnect_failure_.empty()) faults.push_back("the tunnel could not reconnect: " + reconnect_failure_);
  for (const Forward& forward : forwards_)
    if (!forward.refusal.empty())
      faults.push_back(
          fmt::format("the SSH server could not reach the `remote` of `{}`: {}", forward.name, forward.refusal));
  return faults;
}

void Tunnel::serve() {
  for (std::vector<pollfd> files; !is_closing_; files.clear()) {
    if (!session_ && !clients_.empty()) reconnect();
    std::erase_if(clients_, [this](Client& client) { return !client.stream && !transfer(client, 0); });

    for (const Client& client : clients_) files.push_back(client.stream->interest());
    const bool accepts = clients_.size() < kMaxClients && Clock::now() >= accepts_from_;
    for (const Forward& forward : forwards_) files.push_back({accepts ? forward.listener.get() : -1, POLLIN, 0});
    files.push_back({wake_receiver_.get(), POLLIN, 0});
    if (!session_) {
      ::poll(files.data(), files.size(), kIdleWake.count());
    } else if (const Status failure = session_->wait(files, kIdleWake)) {
      lose_session(*failure);
      continue;
    }

    auto file = files.begin();
    for (Client& client : clients_)
      if (!transfer(client, file++->revents)) client.stream.reset();
    std::erase_if(clients_, [](const Client& client) { return !client.stream; });
    for (Forward& forward : forwards_)
      if (file++->revents != 0) accept_clients(forward);
  }
  for (Client& client : clients_)
    if (client.stream && client.stream->phase() == Stream::Phase::Opening)
      client.forward->refusal = "the connection was still not established when the tunnel was closed";
  clients_.clear();
  session_.reset();
}

void Tunnel::accept_clients(Forward& forward) {
  while (clients_.size() < kMaxClients) {
    Socket socket = accept_client(forward.listener);
    // Without a free descriptor, the listener stays readable.
    if (!socket.valid() && errno != EAGAIN) accepts_from_ = Clock::now() + kPollInterval;
    if (!socket.valid()) return;
    clients_.push_back({&forward, std::move(socket)});
  }
}

// False: the client is done.
bool Tunnel::transfer(Client& client, short ready) {
  Forward& forward = *client.forward;
  if (!client.stream) client.stream = std::make_unique<Stream>(*session_, std::move(client.socket), forward.remote);
  Stream& stream = *client.stream;
  const Stream::Phase before = stream.phase();
  const bool goes_on = stream.transfer(ready);
  if (stream.phase() != before && forward.refusal != stream.refusal()) {
    forward.refusal = stream.refusal();
    if (stream.phase() == Stream::Phase::Refused)
      options_.progress(fmt::format("The server cannot reach the `remote` of `{}`: {}", forward.name, forward.refusal));
  }
  return goes_on;
}

void Tunnel::lose_session(const Failure& failure) {
  for (Client& client : clients_) {
    client.socket = client.stream->take_socket();
    if (client.stream->phase() != Stream::Phase::Opening || ++client.lost_sessions == kMaxLostSessions) {
      abort_connection(client.socket);
      last_loss_ = failure.text;
    }
    client.stream.reset();
  }
  std::erase_if(clients_, [](const Client& client) { return !client.socket.valid(); });
  session_.reset();
  options_.progress("Disconnected until the next client: " + failure.text);
}

void Tunnel::reconnect() {
  ConnectOptions options = options_;
  options.retries_login = false;
  // Providers retry, and each of their attempts must not wait for the whole timeout again.
  if (!reconnect_failure_.empty()) options.timeout = {};
  options.is_cancelled = [this, grace = Clock::now() + kReconnectAfterInterrupt] {
    return is_closing_ || (options_.is_cancelled() && Clock::now() >= grace);
  };
  const Status failure = connect(target_, nullptr, options, session_);
  if (!failure) {
    reconnect_failure_.clear();
    return options_.progress("Reconnected.");
  }
  if (std::exchange(reconnect_failure_, failure->text) != failure->text)
    options_.progress("Cannot reconnect: " + failure->text);
  for (Forward& forward : forwards_) accept_clients(forward);
  for (Client& client : clients_) abort_connection(client.socket);
  clients_.clear();
}

}  // namespace pravo::ssh
