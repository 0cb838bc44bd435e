// A running plugin and the connection to it.
#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>

#include "runtime/provider/connection.h"
#include "runtime/provider/plugin/plugin.h"
#include "runtime/provider/plugin/process.h"
#include "runtime/provider/protocol/methods.h"

namespace pravo::provider {

class PluginSession {
 public:
  // Starts the plugin, or connects to one that runs. Null, with an error in `messages`.
  static std::unique_ptr<PluginSession> open(const PluginOptions& options, Messages& messages);
  // Ends the plugin: asked to, then forced.
  ~PluginSession();

  int protocol() const { return protocol_; }
  // One call; from any thread. What went wrong is in `messages`, with the last words of a plugin that broke down.
  // `unknown_method`, where given, is set instead where the plugin is too old for the method.
  // After a `timeout` other than zero the call is cancelled, with a message that is `timed_out`.
  bool call(Method method, const std::string& request, std::string& response, Messages& messages,
            bool* unknown_method = nullptr, std::chrono::milliseconds timeout = {});
  // The same for a call that is answered with a stream of events, for as long as it takes.
  bool stream(Method method, const std::string& request, const std::function<void(std::string_view)>& on_event,
              Messages& messages);
  // Asks calls under way to end. Those that do not within a while of the second interrupt are cut off with the process.
  void stop();
  // Whether the plugin has ended, though nobody asked it to.
  bool broken() { return process_ != nullptr && !closing_ && !process_->ending().empty(); }
  void forget_output();

 private:
  PluginSession() = default;
  CallStatus ask_health(std::string& answer, std::chrono::milliseconds timeout);
  void watch_health();
  void stop_calls();
  Message explain(Method method, const CallStatus& status);

  std::string address_;
  int protocol_ = 0;
  const std::atomic<int>* interrupts_ = nullptr;
  std::unique_ptr<PluginProcess> process_;  // null: not ours
  std::unique_ptr<Connection> connection_;
  std::thread stdio_;
  std::atomic<int> under_way_ = 0;
  std::atomic<int> changes_under_way_ = 0;  // among those
  std::atomic<bool> stopped_ = false;
  std::atomic<bool> closing_ = false;
  std::mutex stop_mutex_;
  std::thread stopper_;
  std::atomic<bool> frozen_ = false;  // it was killed for that
  std::condition_variable closes_;    // with stop_mutex_
  std::thread health_;
};

}  // namespace pravo::provider
