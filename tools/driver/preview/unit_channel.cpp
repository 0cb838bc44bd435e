#include "tools/driver/preview/unit_channel.h"

#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <array>
#include <cerrno>

#include <llvm/ADT/StringExtras.h>

#include "runtime/state/state.h"

namespace pravo::driver {

namespace {

// An abstract address leaves no file behind, however the process ends.
template <class Call>
runtime::FileHandle open_socket(const std::string& name, Call call) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  name.copy(address.sun_path + 1, sizeof address.sun_path - 1);
  runtime::FileHandle out(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  if (out.valid() && call(out.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0) out.reset();
  return out;
}

bool is_own_user(const runtime::FileHandle& socket) {
  ucred peer{};
  socklen_t size = sizeof peer;
  return socket.valid() && ::getsockopt(socket.get(), SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0 &&
         peer.uid == ::geteuid();
}

void send_all(const runtime::FileHandle& socket, std::string_view text) {
  while (!text.empty()) {
    const ssize_t sent = ::send(socket.get(), text.data(), text.size(), MSG_NOSIGNAL);
    if (sent < 0 && errno != EINTR) break;
    if (sent > 0) text.remove_prefix(static_cast<size_t>(sent));
  }
  ::shutdown(socket.get(), SHUT_WR);
}

std::string receive_all(const runtime::FileHandle& socket) {
  std::string out;
  std::array<char, 16384> buffer{};
  for (ssize_t size = 0;
       (size = ::read(socket.get(), buffer.data(), buffer.size())) > 0 || (size < 0 && errno == EINTR);)
    if (size > 0) out.append(buffer.data(), static_cast<size_t>(size));
  return out;
}

// Each field starts with a letter for its kind and ends with NUL, which no argument or variable can hold.
std::string encoded(const UnitRequest& request) {
  std::string out;
  const auto add = [&](char kind, std::string_view text) { (out += kind).append(text) += '\0'; };
  add('d', request.directory);
  add('t', std::to_string(request.lock_timeout.count()));
  add('u', request.unsupported);
  for (const std::string& entry : request.environment) add('e', entry);
  for (const frontend::VarArgument& argument : request.variables) add(argument.is_file ? 'f' : 'v', argument.text);
  add(request.is_plan ? 'P' : 'O', "");
  return out;
}

// Nothing if the sender was killed before its last field.
std::optional<UnitRequest> decoded(llvm::StringRef text) {
  UnitRequest out;
  for (const llvm::StringRef field : llvm::split(text, '\0')) {
    const char kind = field.empty() ? ' ' : field.front();
    const llvm::StringRef value = field.substr(1);
    if (kind == 'd') out.directory = value;
    if (int64_t count = 0; kind == 't' && !value.getAsInteger(10, count))
      out.lock_timeout = std::chrono::milliseconds(count);
    if (kind == 'u') out.unsupported = value;
    if (kind == 'e') out.environment.emplace_back(value);
    if (kind == 'f' || kind == 'v') out.variables.push_back({kind == 'f', value.str()});
    out.is_plan = kind == 'P';
    if (kind == 'P' || kind == 'O') return out;
  }
  return std::nullopt;
}

}  // namespace

UnitChannel::UnitChannel() : name_("pravoc-" + runtime::new_uuid()), listener_(open_socket(name_, ::bind)) {
  if (!listener_.valid() || ::listen(listener_.get(), SOMAXCONN) != 0) name_.clear();
}

std::optional<UnitRequest> UnitChannel::receive(std::chrono::milliseconds timeout) {
  pollfd waiting{listener_.get(), POLLIN, 0};
  if (::poll(&waiting, 1, static_cast<int>(timeout.count())) <= 0) return std::nullopt;
  peer_ = runtime::FileHandle(::accept4(listener_.get(), nullptr, nullptr, SOCK_CLOEXEC));
  std::optional<UnitRequest> out = is_own_user(peer_) ? decoded(receive_all(peer_)) : std::nullopt;
  if (!out) peer_.reset();
  return out;
}

void UnitChannel::reply(const UnitReply& reply) {
  send_all(peer_, reply.output + (reply.ok ? '+' : '-'));
  peer_.reset();
}

std::optional<UnitReply> send_unit_request(const std::string& channel, const UnitRequest& request) {
  const runtime::FileHandle socket = open_socket(channel, ::connect);
  if (!is_own_user(socket)) return std::nullopt;
  send_all(socket, encoded(request));
  const std::string text = receive_all(socket);
  if (text.empty()) return std::nullopt;
  return UnitReply{text.back() == '+', text.substr(0, text.size() - 1)};
}

}  // namespace pravo::driver
