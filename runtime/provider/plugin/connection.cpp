#include "runtime/provider/connection.h"

#include "runtime/provider/server.h"

#include <dlfcn.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <type_traits>

#include <fmt/format.h>

// The shared object, which the assembler put into this program.
extern "C" const char pravo_grpc_module_begin[];
extern "C" const char pravo_grpc_module_end[];

namespace pravo::provider {

namespace {

// What the shared object has for others.
struct Module {
  Connection* (*open_connection)(const ConnectionOptions&) = nullptr;
  Server* (*open_server)(ServerOptions) = nullptr;
  std::string fault;  // why there is none
};

// Loads the object from memory: the program stays one file that can be copied anywhere.
void load(Module& module) {
  int file = static_cast<int>(::memfd_create("pravo-grpc", MFD_CLOEXEC));
  if (file < 0) {
    module.fault = fmt::format("cannot create an in-memory file: {}", std::strerror(errno));
    return;
  }
  const char* at = pravo_grpc_module_begin;
  while (at < pravo_grpc_module_end) {
    ssize_t written = ::write(file, at, static_cast<size_t>(pravo_grpc_module_end - at));
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) {
      module.fault = fmt::format("cannot write an in-memory file: {}", std::strerror(errno));
      ::close(file);
      return;
    }
    at += written;
  }
  // It stays loaded: gRPC has threads that outlive the last connection.
  void* library = ::dlopen(fmt::format("/proc/self/fd/{}", file).c_str(), RTLD_NOW | RTLD_LOCAL | RTLD_NODELETE);
  auto find = [&](auto& function, const char* name) {
    void* found = library == nullptr ? nullptr : ::dlsym(library, name);
    if (found == nullptr && module.fault.empty())
      module.fault = fmt::format("cannot load the gRPC library: {}", ::dlerror());
    function = reinterpret_cast<std::remove_reference_t<decltype(function)>>(found);
  };
  find(module.open_connection, "pravo_open_connection");
  find(module.open_server, "pravo_open_server");
  ::close(file);
}

const Module& module() {
  static const Module loaded = [] {
    Module out;
    load(out);
    return out;
  }();
  return loaded;
}

}  // namespace

void prepare_connections() { module(); }

std::expected<std::unique_ptr<Connection>, std::string> open_connection(const ConnectionOptions& options) {
  if (!module().fault.empty()) return std::unexpected(module().fault);
  return std::unique_ptr<Connection>(module().open_connection(options));
}

std::expected<std::unique_ptr<Server>, std::string> open_server(ServerOptions options) {
  if (!module().fault.empty()) return std::unexpected(module().fault);
  std::string socket = options.socket;
  std::unique_ptr<Server> out(module().open_server(std::move(options)));
  if (out == nullptr) return std::unexpected(fmt::format("cannot listen on `{}`", socket));
  return out;
}

}  // namespace pravo::provider
