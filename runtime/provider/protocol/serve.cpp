// A process of ours as a plugin: handshake, the services beside the provider's own, and its end.
#include "runtime/provider/serve.h"

#include <stdlib.h>
#include <unistd.h>

#include <condition_variable>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <mutex>

#include <fmt/format.h>
#include <plugin.pb.h>

#include "runtime/provider/plugin/certificate.h"
#include "runtime/provider/protocol/methods.h"
#include "runtime/provider/server.h"

namespace pravo::provider {

namespace {

std::string variable(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? std::string() : value;
}

// The base64 lines of a PEM certificate, in one and without padding, as handshakes have it.
std::string handshake_form(const std::string& pem) {
  std::string out;
  for (size_t at = 0; at < pem.size();) {
    size_t end = std::min(pem.find('\n', at), pem.size());
    if (pem[at] != '-') out.append(pem, at, end - at);
    at = end + 1;
  }
  while (out.ends_with('=')) out.pop_back();
  return out;
}

// A new directory that only this user can enter, for the socket.
std::string make_directory() {
  std::error_code fault;
  std::string base = variable("PLUGIN_UNIX_SOCKET_DIR");
  if (base.empty()) base = std::filesystem::temp_directory_path(fault).string();
  std::string name = fmt::format("{}/pluginXXXXXX", base);
  return ::mkdtemp(name.data()) == nullptr ? std::string() : name;
}

}  // namespace

int serve(const std::function<std::unique_ptr<Provider>()>& make, const Intercept& intercept, std::string& fault) {
  if (variable("TF_PLUGIN_MAGIC_COOKIE") != "d602bf8f470bc67ca7faa0386276bbdd4330efaf76d1a219cb4d6991ca9872b2") {
    fault =
        "this is a provider plugin and is not meant to be run directly; pravoc or Terraform starts it when a "
        "configuration requires it";
    return 1;
  }
  // Who started it decides when it ends, also when a terminal sends this to all.
  std::signal(SIGINT, SIG_IGN);
  std::signal(SIGPIPE, SIG_IGN);

  std::unique_ptr<Provider> provider = make();
  std::mutex mutex;
  std::condition_variable changed;
  bool ended = false;
  ServerOptions options;
  options.client_certificate = variable("PLUGIN_CLIENT_CERT");
  if (!options.client_certificate.empty()) {
    Certificate own = make_certificate();
    options.certificate = std::move(own.certificate);
    options.key = std::move(own.key);
  }
  std::string directory = make_directory();
  options.socket = fmt::format("{}/s", directory);
  std::string certificate = handshake_form(options.certificate);
  std::string socket = options.socket;
  options.handler = [&](const std::string& method, std::string_view request, std::string& response) -> CallStatus {
    CallStatus status;
    if (intercept && intercept(method, request, response, status)) return status;
    if (method == kHealthMethod) {
      plugin::HealthCheck::Response health;
      health.set_status(plugin::HealthCheck::Response::SERVING);
      response = health.SerializeAsString();
      return {};
    }
    if (method == kShutdownMethod) {
      std::lock_guard lock(mutex);
      ended = true;
      changed.notify_all();
      return {};
    }
    return answer(*provider, method, request, response);
  };
  options.stream_handler = [&](const std::string& method, std::string_view request, const SendEvent& send) {
    return answer_stream(*provider, method, request, send);
  };
  const auto server = open_server(std::move(options));
  fault = server.error_or("");
  if (!server) return 1;
  std::string line = fmt::format("1|6|unix|{}|grpc|{}\n", socket, certificate);
  if (::write(STDOUT_FILENO, line.data(), line.size()) != static_cast<ssize_t>(line.size())) return 1;
  {
    std::unique_lock lock(mutex);
    changed.wait(lock, [&] { return ended; });
  }
  ::unlink(socket.c_str());
  ::rmdir(directory.c_str());
  // Calls that are still under way have nobody to answer to.
  ::_exit(0);
}

}  // namespace pravo::provider
