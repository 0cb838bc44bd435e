#include "runtime/builtin/terraform/tunnels.h"

#include <fcntl.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <charconv>
#include <chrono>
#include <mutex>
#include <thread>
#include <utility>

#include <fmt/format.h>

#include "ir/base/check.h"
#include "runtime/provisioners/ssh_library.h"

namespace pravo::builtin {

namespace {

constexpr size_t kPiece = 64 * 1024;            // bytes on their way in each direction of a connection
constexpr std::chrono::seconds kKeepAlive{15};  // between signs of life, so that nobody on the way forgets us
constexpr unsigned kSilence = 30'000;           // milliseconds without an answer after which the server is gone
constexpr int kWake = 500;                      // milliseconds
constexpr size_t kMostConnections = 1000;

class File {
 public:
  explicit File(int file = -1) : file_(file) {}
  ~File() { reset(); }
  File(File&& other) noexcept : file_(std::exchange(other.file_, -1)) {}
  File& operator=(File&& other) noexcept {
    reset();
    file_ = std::exchange(other.file_, -1);
    return *this;
  }
  int get() const { return file_; }
  explicit operator bool() const { return file_ >= 0; }
  void reset() {
    if (file_ >= 0) ::close(file_);
    file_ = -1;
  }

 private:
  int file_;
};

// A connection that somebody made to a local port, and its channel to the other side.
struct Carried {
  File socket;
  ssh_channel channel = nullptr;
  size_t port = 0;
  bool opening = true;
  std::string out;  // to the server
  std::string in;   // from it
  bool local_ended = false;
  bool remote_ended = false;
  bool told_remote = false;
  bool told_local = false;
  bool broken = false;

  bool done() const { return told_local && told_remote; }
};

class SshTunnels : public Tunnels {
 public:
  SshTunnels(const runtime::SshLibrary& ssh, std::unique_ptr<runtime::SshSession> session)
      : ssh_(ssh), session_(std::move(session)), connection_(session_->connection()) {}
  ~SshTunnels() override {
    stopping_ = true;
    if (wake_[1]) (void)!::write(wake_[1].get(), "x", 1);
    if (thread_.joinable()) thread_.join();
  }

  bool start(std::vector<TunnelPort>& ports, std::string& fault);
  std::string fault() override {
    std::lock_guard lock(mutex_);
    return fault_;
  }

 private:
  struct Listener {
    File socket;
    std::string host;
    unsigned port = 0;
  };
  bool listen(TunnelPort& port, std::string& fault);
  void carry();
  void accept(size_t listener);
  bool move(Carried& c);
  void end(Carried& c);

  const runtime::SshLibrary& ssh_;
  std::unique_ptr<runtime::SshSession> session_;
  ssh_session connection_;
  std::vector<Listener> listeners_;
  std::vector<std::unique_ptr<Carried>> carried_;
  File wake_[2];
  std::atomic<bool> stopping_ = false;
  std::mutex mutex_;
  std::string fault_;
  std::thread thread_;
};

bool SshTunnels::listen(TunnelPort& port, std::string& fault) {
  Listener out;
  std::string local_host = "127.0.0.1";
  unsigned local_port = 0;
  if (!split_host_port(port.remote, out.host, out.port) || out.port == 0) {
    fault = fmt::format("`remote` of `{}` must have the form host:port", port.name);
    return false;
  }
  if (!port.local.empty() && !split_host_port(port.local, local_host, local_port)) {
    fault = fmt::format("`local` of `{}` must have the form host:port", port.name);
    return false;
  }
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  hints.ai_flags = AI_PASSIVE;
  addrinfo* found = nullptr;
  int known = ::getaddrinfo(local_host.c_str(), std::to_string(local_port).c_str(), &hints, &found);
  if (known == 0) {
    out.socket = File(::socket(found->ai_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
    const int yes = 1;
    ::setsockopt(out.socket.get(), SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    if (::bind(out.socket.get(), found->ai_addr, found->ai_addrlen) != 0 || ::listen(out.socket.get(), 128) != 0)
      known = -1;
    ::freeaddrinfo(found);
  }
  if (known != 0) {
    fault = fmt::format("`{}` cannot listen on {}:{}", port.name, local_host, local_port);
    return false;
  }
  sockaddr_storage address{};
  socklen_t size = sizeof address;
  ::getsockname(out.socket.get(), reinterpret_cast<sockaddr*>(&address), &size);
  char text[NI_MAXHOST];
  char number[NI_MAXSERV];
  ::getnameinfo(reinterpret_cast<sockaddr*>(&address), size, text, sizeof text, number, sizeof number,
                NI_NUMERICHOST | NI_NUMERICSERV);
  port.local =
      address.ss_family == AF_INET6 ? fmt::format("[{}]:{}", text, number) : fmt::format("{}:{}", text, number);
  listeners_.push_back(std::move(out));
  return true;
}

bool SshTunnels::start(std::vector<TunnelPort>& ports, std::string& fault) {
  for (TunnelPort& port : ports)
    if (!listen(port, fault)) return false;
  int pipe[2];
  if (::pipe2(pipe, O_CLOEXEC | O_NONBLOCK) != 0) {
    fault = "too many open files";
    return false;
  }
  wake_[0] = File(pipe[0]);
  wake_[1] = File(pipe[1]);
  // A server that is gone without a word is noticed when it acknowledges nothing.
  ::setsockopt(ssh_.ssh_get_fd(connection_), IPPROTO_TCP, TCP_USER_TIMEOUT, &kSilence, sizeof kSilence);
  ssh_.ssh_set_blocking(connection_, 0);
  thread_ = std::thread([this] { carry(); });
  return true;
}

void SshTunnels::accept(size_t listener) {
  while (carried_.size() < kMostConnections) {
    File socket(::accept4(listeners_[listener].socket.get(), nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK));
    if (!socket) return;
    const int yes = 1;
    ::setsockopt(socket.get(), IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes);
    auto c = std::make_unique<Carried>();
    c->socket = std::move(socket);
    c->port = listener;
    c->channel = ssh_.ssh_channel_new(connection_);
    if (c->channel != nullptr) carried_.push_back(std::move(c));
  }
}

void SshTunnels::end(Carried& c) {
  if (!c.opening) ssh_.ssh_channel_close(c.channel);
  ssh_.ssh_channel_free(c.channel);
}

// What can be moved now. False: the connection is over.
bool SshTunnels::move(Carried& c) {
  if (c.broken) return false;
  if (c.opening) {
    const Listener& to = listeners_[c.port];
    const int answer =
        ssh_.ssh_channel_open_forward(c.channel, to.host.c_str(), static_cast<int>(to.port), "127.0.0.1", 0);
    if (answer == SSH_AGAIN) return true;
    if (answer != SSH_OK) return false;  // nobody listens there; the client sees its connection end
    c.opening = false;
  }
  char buffer[kPiece];
  // From the server.
  while (!c.remote_ended && c.in.size() < kPiece) {
    const int size = ssh_.ssh_channel_read_nonblocking(c.channel, buffer, sizeof buffer, 0);
    if (size > 0) {
      c.in.append(buffer, static_cast<size_t>(size));
      continue;
    }
    if (size == SSH_ERROR) return false;
    c.remote_ended = ssh_.ssh_channel_is_eof(c.channel) != 0;
    break;
  }
  while (!c.in.empty()) {
    const ssize_t size = ::send(c.socket.get(), c.in.data(), c.in.size(), MSG_NOSIGNAL | MSG_DONTWAIT);
    if (size < 0 && errno != EAGAIN) return false;
    if (size <= 0) break;
    c.in.erase(0, static_cast<size_t>(size));
  }
  if (c.remote_ended && c.in.empty() && !std::exchange(c.told_local, true)) ::shutdown(c.socket.get(), SHUT_WR);
  // To the server.
  if (!c.local_ended && c.out.empty()) {
    const ssize_t size = ::recv(c.socket.get(), buffer, sizeof buffer, MSG_DONTWAIT);
    if (size < 0 && errno != EAGAIN) return false;
    if (size == 0) c.local_ended = true;
    if (size > 0) c.out.assign(buffer, static_cast<size_t>(size));
  }
  while (!c.out.empty()) {
    const uint32_t room = ssh_.ssh_channel_window_size(c.channel);
    if (room == 0) break;
    const int size =
        ssh_.ssh_channel_write(c.channel, c.out.data(), static_cast<uint32_t>(std::min<size_t>(room, c.out.size())));
    if (size < 0 && size != SSH_AGAIN) return false;
    if (size <= 0) break;
    c.out.erase(0, static_cast<size_t>(size));
  }
  if (c.local_ended && c.out.empty() && !std::exchange(c.told_remote, true)) ssh_.ssh_channel_send_eof(c.channel);
  return !c.done();
}

void SshTunnels::carry() {
  ssh_event event = ssh_.ssh_event_new();
  ssh_.ssh_event_add_session(event, connection_);
  auto alive = std::chrono::steady_clock::now();
  std::vector<pollfd> files;
  while (!stopping_) {
    files.clear();
    files.push_back({wake_[0].get(), POLLIN, 0});
    const bool writes = (ssh_.ssh_get_poll_flags(connection_) & SSH_WRITE_PENDING) != 0;
    files.push_back(
        {static_cast<int>(ssh_.ssh_get_fd(connection_)), static_cast<short>(POLLIN | (writes ? POLLOUT : 0)), 0});
    const bool room = carried_.size() < kMostConnections;
    for (const Listener& listener : listeners_)
      files.push_back({listener.socket.get(), static_cast<short>(room ? POLLIN : 0), 0});
    for (const auto& c : carried_) {
      const bool reads = !c->opening && !c->local_ended && c->out.empty();
      files.push_back({c->socket.get(), static_cast<short>((reads ? POLLIN : 0) | (c->in.empty() ? 0 : POLLOUT)), 0});
    }
    ::poll(files.data(), files.size(), kWake);
    if (stopping_) break;
    for (size_t i = 0; i < carried_.size(); ++i)
      carried_[i]->broken = (files[2 + listeners_.size() + i].revents & POLLERR) != 0;
    const auto now = std::chrono::steady_clock::now();
    if (now - alive > kKeepAlive) {
      alive = now;
      ssh_.ssh_send_ignore(connection_, "");
    }
    // What has arrived is sorted into channels.
    if (ssh_.ssh_event_dopoll(event, 0) == SSH_ERROR || ssh_.ssh_is_connected(connection_) == 0) {
      std::lock_guard lock(mutex_);
      fault_ = fmt::format("the connection was lost: {}", ssh_.ssh_get_error(connection_));
      break;
    }
    for (size_t i = 0; i < listeners_.size(); ++i)
      if (files[2 + i].revents != 0) accept(i);
    std::erase_if(carried_, [this](const std::unique_ptr<Carried>& c) {
      if (move(*c)) return false;
      end(*c);
      return true;
    });
  }
  for (const auto& c : carried_) end(*c);
  carried_.clear();
  // Nobody is to wait for an answer that cannot come.
  listeners_.clear();
  ssh_.ssh_event_remove_session(event, connection_);
  ssh_.ssh_event_free(event);
  ssh_.ssh_set_blocking(connection_, 1);
}

}  // namespace

bool split_host_port(std::string_view text, std::string& host, unsigned& port) {
  const size_t bracket = text.starts_with('[') ? text.find(']') : 0;
  if (bracket == std::string_view::npos) return false;
  const size_t colon = text.find(':', bracket);
  const std::string_view number = colon == std::string_view::npos ? std::string_view() : text.substr(colon + 1);
  std::string_view name = text.substr(0, colon);
  if (bracket > 0) name = text.substr(1, bracket - 1);
  if (name.empty()) return false;
  if (colon != std::string_view::npos) {
    auto [end, error] = std::from_chars(number.data(), number.data() + number.size(), port);
    if (error != std::errc() || end != number.data() + number.size() || port > 65535) return false;
  }
  host = name;
  return true;
}

std::unique_ptr<Tunnels> Tunnels::open(std::unique_ptr<runtime::SshSession> session, std::vector<TunnelPort>& ports,
                                       std::string& fault) {
  const runtime::SshLibrary* ssh = runtime::SshLibrary::get();
  PRAVOC_CHECK(ssh != nullptr);  // the session came from it
  auto out = std::make_unique<SshTunnels>(*ssh, std::move(session));
  if (!out->start(ports, fault)) return nullptr;
  return out;
}

}  // namespace pravo::builtin
