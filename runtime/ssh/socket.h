// Non-blocking TCP sockets.
#pragma once

#include <functional>
#include <string_view>

#include "runtime/ssh/target.h"
#include "runtime/support/file_io.h"

namespace pravo::ssh {

// A wait looks this often whether it was cancelled.
inline constexpr std::chrono::milliseconds kPollInterval{100};

using Socket = runtime::FileHandle;

// Closes with a reset, so that the peer cannot take a truncated stream for a complete one.
void abort_connection(Socket& socket);

// Parses "host", "host:22" or "[::1]:22".
std::optional<Address> parse_address(std::string_view text, unsigned default_port = 0);
std::string format_address(const Address& address);

// Tries each address of the host in turn.
Status dial(const Address& address, const std::function<bool()>& is_cancelled, Socket& out);
// Replaces `address` with the numeric one that was bound.
Status listen_at(Address& address, Socket& out);
// Empty if no client waits.
Socket accept_client(const Socket& listener);
Status make_socket_pair(Socket& first, Socket& second);

}  // namespace pravo::ssh
