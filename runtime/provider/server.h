// The other end of a Connection: a gRPC server in a plugin of ours, methods by name and messages as bytes.
#pragma once

#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "runtime/provider/connection.h"

namespace pravo::provider {

// Sends one message of a streamed answer. False: the client has gone.
using SendEvent = std::function<bool(std::string_view)>;

struct ServerOptions {
  std::string socket;  // path of the unix socket to make
  // TLS, all in PEM: ours with its key, and the only one that a client may have. Empty: none.
  std::string certificate;
  std::string key;
  std::string client_certificate;
  // Answers one call, on a thread of its own.
  std::function<CallStatus(const std::string& method, std::string_view request, std::string& response)> handler;
  // Is asked first, unless it is empty. Nothing: the method is not streamed.
  std::function<std::optional<CallStatus>(const std::string& method, std::string_view request, const SendEvent& send)>
      stream_handler;
};

class Server {
 public:
  virtual ~Server() = default;  // ends it; calls under way are cut off
};

// Fails if the socket cannot be had.
std::expected<std::unique_ptr<Server>, std::string> open_server(ServerOptions options);

}  // namespace pravo::provider
