// The process of a plugin: started, watched, and ended however this program ends.
#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <expected>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "runtime/provider/plugin/plugin_log.h"
#include "runtime/support/spawn.h"

namespace pravo::provider {

struct LaunchOptions {
  std::string executable;
  Environment environment;
  std::vector<std::pair<std::string, std::string>> variables;  // these replace those of `environment`
  std::chrono::milliseconds start_timeout = std::chrono::minutes(1);
  // How often the user asked to stop; may be null. Once more while a plugin starts, and it is given up. One that is
  // started later is needed to close what is open.
  const std::atomic<int>* stop = nullptr;
  PluginLog::OnLine on_log_line;
};

// The line with which a plugin says where it listens.
struct Handshake {
  int protocol = 0;         // 5 or 6
  std::string target;       // as Connection takes it
  std::string certificate;  // PEM; empty without TLS
  std::string socket;       // the file of a unix socket, to be removed when the process could not do it itself
};

// What a plugin may say on the first line of its standard output. Fails if it is no handshake, or
// one that this program cannot take up.
std::expected<Handshake, std::string> parse_handshake(std::string_view line);

class PluginProcess {
 public:
  // Starts a plugin and waits for its handshake. Fails if there is none.
  static std::expected<std::unique_ptr<PluginProcess>, std::string> start(const LaunchOptions& options);
  // Kills it if it still runs.
  ~PluginProcess();

  const Handshake& handshake() const { return handshake_; }
  // Waits until it has ended by itself. False: it still runs.
  bool wait(std::chrono::milliseconds time);
  void kill();
  // Of one that has ended: "it exited with code 2", "it was killed by signal 9 (Killed)". Else empty.
  std::string ending();
  // What it said last, where that may explain why it ended; otherwise empty.
  std::string last_words();
  PluginLog& log() { return log_; }

 private:
  explicit PluginProcess(const LaunchOptions& options);
  void supervise();
  runtime::Spawned spawn(int out, int err);
  void read_stdout(std::string_view text);

  const LaunchOptions options_;
  PluginLog log_;
  Handshake handshake_;

  std::mutex mutex_;
  std::condition_variable changed_;
  int pid_ = 0;  // 0: not started, or reaped
  bool ended_ = false;
  int status_ = 0;          // of waitpid
  std::string failed_;      // it could not be started
  std::string first_line_;  // until its end
  bool has_first_line_ = false;
  std::thread supervisor_;
};

}  // namespace pravo::provider
