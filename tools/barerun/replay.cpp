#include "tools/barerun/replay.h"

#include <algorithm>
#include <condition_variable>
#include <mutex>
#include <thread>

#include <fmt/format.h>

#include "runtime/provider/protocol/session.h"
#include "runtime/provider/server.h"
#include "tools/barerun/identifiers.h"
#include "tools/barerun/recording.h"

namespace pravo::barerun {

namespace {

using provider::Method;

// More than a client's ten operations, since a thread that waits for earlier calls makes none.
constexpr int kReplayThreads = 32;

std::optional<Method> method_at(const std::string& path, int protocol) {
  for (int i = 0; i <= static_cast<int>(Method::CallFunction); ++i)
    if (path == provider::method_path(static_cast<Method>(i), protocol)) return static_cast<Method>(i);
  return std::nullopt;
}

// An error, or an object that was not found, makes a response of another size. Values such as addresses differ less.
bool is_like(std::string_view recorded, std::string_view live) {
  const auto [shorter, longer] = std::minmax({recorded.size(), live.size()});
  return longer - shorter <= 32 + shorter / 8;
}

class Replay {
 public:
  Replay(const Recording& calls, provider::PluginSession& session, Identifiers& identifiers)
      : calls_(calls), session_(session), identifiers_(identifiers), ended_(calls.size()) {}

  std::string run() {
    std::vector<std::thread> threads;
    threads.reserve(kReplayThreads);
    for (int i = 0; i < kReplayThreads; ++i) threads.emplace_back([this] { work(); });
    for (std::thread& thread : threads) thread.join();
    return error_;
  }

 private:
  void work() {
    std::unique_lock lock(mutex_);
    while (next_ < calls_.size()) {
      const size_t index = next_++;
      const Call& call = calls_[index];
      progress_.wait(lock, [&] { return first_open_ >= call.after; });
      if (error_.empty()) make(call, lock);
      ended_[index] = true;
      while (first_open_ < calls_.size() && ended_[first_open_]) ++first_open_;
      progress_.notify_all();
    }
  }

  void make(const Call& call, std::unique_lock<std::mutex>& lock) {
    const std::string request = identifiers_.rewrite(call.request);
    std::string response;
    provider::Messages messages;
    lock.unlock();
    const bool answered = session_.call(call.method, request, response, messages);
    lock.lock();
    if (answered && is_like(call.response, response))
      identifiers_.learn(call, request, response);
    else
      error_ = fmt::format("asked {}, the provider answered with {} bytes instead of {}",
                           provider::method_words(call.method), response.size(), call.response.size());
  }

  const Recording& calls_;
  provider::PluginSession& session_;
  Identifiers& identifiers_;
  std::mutex mutex_;
  std::condition_variable progress_;
  std::vector<bool> ended_;
  size_t next_ = 0;
  size_t first_open_ = 0;
  std::string error_;
};

}  // namespace

std::string record(const provider::PluginOptions& plugin, const std::string& path,
                   const std::function<void(const std::string&)>& serve) {
  provider::Messages messages;
  const std::unique_ptr<provider::PluginSession> session = provider::PluginSession::open(plugin, messages);
  if (session == nullptr) return messages.front().summary;

  std::mutex mutex;
  Recording calls;
  provider::ServerOptions options;
  options.socket = path + ".socket";
  options.handler = [&](const std::string& name, std::string_view request, std::string& response) {
    const std::optional<Method> method = method_at(name, session->protocol());
    if (!method) return provider::CallStatus{provider::CallCode::Unimplemented, name};
    std::unique_lock lock(mutex);
    Call call{*method, calls.size(), std::string(request), {}};
    lock.unlock();
    provider::Messages errors;
    if (!session->call(*method, call.request, response, errors))
      return provider::CallStatus{provider::CallCode::Unavailable, errors.front().summary};
    if (method != Method::GetProviderSchema && method != Method::GetResourceIdentitySchemas) {
      call.response = response;
      lock.lock();
      calls.push_back(std::move(call));
    }
    return provider::CallStatus();
  };
  auto server = provider::open_server(options);
  if (!server) return server.error();
  serve(fmt::format(R"({{"{}": {{"Protocol": "grpc", "ProtocolVersion": {}, "Test": true, )"
                    R"("Addr": {{"Network": "unix", "String": "{}"}}}}}})",
                    plugin.address, session->protocol(), options.socket));
  server->reset();
  return write_recording(path, calls) ? std::string() : fmt::format("cannot write {}", path);
}

std::string replay(const provider::PluginOptions& plugin, const std::string& path, const std::string& identifiers) {
  const std::optional<Recording> calls = read_recording(path);
  if (!calls) return fmt::format("{} is not a recording", path);
  provider::Messages messages;
  const std::unique_ptr<provider::PluginSession> session = provider::PluginSession::open(plugin, messages);
  if (session == nullptr) return messages.front().summary;
  Identifiers known(identifiers);
  std::string error = Replay(*calls, *session, known).run();
  if (error.empty() && !known.save(identifiers)) error = fmt::format("cannot write {}", identifiers);
  return error;
}

}  // namespace pravo::barerun
