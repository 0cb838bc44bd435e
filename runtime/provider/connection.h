// A gRPC connection to a plugin that runs: methods by name, messages as bytes. What implements it is a shared object of
// its own (provider/grpc), which the first connection loads: gRPC would multiply the time that the program takes to
// start (docs/decisions/grpc-module.md).
#pragma once

#include <chrono>
#include <expected>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace pravo::provider {

// gRPC's status codes, as far as somebody asks for them.
enum class CallCode : int {
  Ok = 0,
  Cancelled = 1,
  InvalidArgument = 3,
  DeadlineExceeded = 4,
  Unimplemented = 12,
  Unavailable = 14
};

struct CallStatus {
  CallCode code = CallCode::Ok;  // may be any other of gRPC's codes, too
  std::string message;
  bool ok() const { return code == CallCode::Ok; }
};

struct ConnectionOptions {
  std::string target;  // "unix:/path" or "127.0.0.1:1234"
  // TLS, all in PEM: the only certificate to trust, and our own with its key. Empty: none.
  std::string server_certificate;
  std::string client_certificate;
  std::string client_key;
};

class Connection {
 public:
  virtual ~Connection() = default;
  // One request, one response; from any thread. `timeout` zero: as long as it takes.
  virtual CallStatus call(const std::string& method, std::string_view request, std::string& response,
                          std::chrono::milliseconds timeout) = 0;
  // One request, and responses until the other side ends.
  virtual CallStatus stream(const std::string& method, std::string_view request,
                            const std::function<void(std::string_view)>& on_message) = 0;
  // All that is under way ends with `Cancelled`, and so does what comes later.
  virtual void cancel() = 0;
};

// Loads the shared object, which takes a moment: somebody who waits for a plugin to start has that moment.
void prepare_connections();

// Fails if the shared object cannot be loaded. The plugin is not spoken to yet.
std::expected<std::unique_ptr<Connection>, std::string> open_connection(const ConnectionOptions& options);

}  // namespace pravo::provider
