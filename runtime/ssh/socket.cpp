#include "runtime/ssh/socket.h"

#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

#include <cerrno>
#include <memory>
#include <system_error>

#include <fmt/format.h>
#include <llvm/ADT/StringRef.h>

#include "ir/base/free_with.h"

namespace pravo::ssh {

namespace {

constexpr int kStreamType = SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK;
// The kernel repeats a dropped SYN at growing intervals, so a new attempt finds a booting machine sooner.
constexpr std::chrono::seconds kDialTimeout{10};

using AddressList = std::unique_ptr<addrinfo, FreeWith<::freeaddrinfo>>;

Failure system_failure(int error) {
  return {Failure::Kind::Network, llvm::StringRef(std::generic_category().message(error)).lower()};
}

void enable_option(const Socket& socket, int level, int option) {
  const int on = 1;
  ::setsockopt(socket.get(), level, option, &on, sizeof on);
}

Status resolve(const Address& address, AddressList& out) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (const int error = ::getaddrinfo(address.host.c_str(), std::to_string(address.port).c_str(), &hints, &found))
    return Failure{Failure::Kind::Network, fmt::format("cannot resolve the host name: {}", ::gai_strerror(error))};
  out.reset(found);
  return {};
}

// Returns 0 or an errno.
int connect_socket(const Socket& socket, const addrinfo& address, const std::function<bool()>& is_cancelled) {
  if (::connect(socket.get(), address.ai_addr, address.ai_addrlen) != 0 && errno != EINPROGRESS) return errno;
  const Clock::time_point deadline = Clock::now() + kDialTimeout;
  for (pollfd file{socket.get(), POLLOUT, 0}; ::poll(&file, 1, kPollInterval.count()) <= 0;)
    if (is_cancelled() || Clock::now() >= deadline) return ETIMEDOUT;
  int error = 0;
  socklen_t size = sizeof error;
  return ::getsockopt(socket.get(), SOL_SOCKET, SO_ERROR, &error, &size) == 0 ? error : errno;
}

}  // namespace

void abort_connection(Socket& socket) {
  const linger at_once{1, 0};
  ::setsockopt(socket.get(), SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once);
  socket.reset();
}

std::optional<Address> parse_address(std::string_view text, unsigned default_port) {
  llvm::StringRef rest = text;
  const bool has_brackets = rest.consume_front("[");
  Address out{rest.substr(0, rest.find(has_brackets ? ']' : ':')).str(), default_port};
  rest = rest.drop_front(out.host.size());
  if (out.host.empty() || (has_brackets && !rest.consume_front("]"))) return std::nullopt;
  if (!rest.empty() && (!rest.consume_front(":") || rest.getAsInteger(10, out.port) || out.port > UINT16_MAX))
    return std::nullopt;
  return out;
}

std::string format_address(const Address& address) {
  const bool is_ipv6 = address.host.find(':') != std::string::npos;
  return fmt::format("{}:{}", is_ipv6 ? "[" + address.host + "]" : address.host, address.port);
}

Status dial(const Address& address, const std::function<bool()>& is_cancelled, Socket& out) {
  AddressList list;
  Status failure = resolve(address, list);
  for (const addrinfo* one = list.get(); one != nullptr; one = one->ai_next) {
    out = Socket(::socket(one->ai_family, kStreamType, 0));
    const int error = out.valid() ? connect_socket(out, *one, is_cancelled) : errno;
    if (error == 0) {
      enable_option(out, IPPROTO_TCP, TCP_NODELAY);
      return {};
    }
    if (!failure) failure = system_failure(error);
  }
  return failure;
}

Status listen_at(Address& address, Socket& out) {
  AddressList list;
  if (Status failure = resolve(address, list)) return failure;
  out = Socket(::socket(list->ai_family, kStreamType, 0));
  if (!out.valid()) return system_failure(errno);
  enable_option(out, SOL_SOCKET, SO_REUSEADDR);
  char host[NI_MAXHOST];
  char port[NI_MAXSERV];
  if (::bind(out.get(), list->ai_addr, list->ai_addrlen) != 0 || ::listen(out.get(), SOMAXCONN) != 0 ||
      ::getsockname(out.get(), list->ai_addr, &list->ai_addrlen) != 0 ||
      ::getnameinfo(list->ai_addr, list->ai_addrlen, host, sizeof host, port, sizeof port,
                    NI_NUMERICHOST | NI_NUMERICSERV) != 0)
    return system_failure(errno);
  address = {host, static_cast<unsigned>(std::stoul(port))};
  return {};
}

Socket accept_client(const Socket& listener) {
  Socket client(::accept4(listener.get(), nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK));
  if (client.valid()) enable_option(client, IPPROTO_TCP, TCP_NODELAY);
  return client;
}

Status make_socket_pair(Socket& first, Socket& second) {
  int ends[2];
  if (::socketpair(AF_UNIX, kStreamType, 0, ends) != 0) return system_failure(errno);
  first = Socket(ends[0]);
  second = Socket(ends[1]);
  return {};
}

}  // namespace pravo::ssh
