// What the embedding program provides to any work of the driver. All of it is optional.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <string_view>

#include "ir/base/environment.h"
#include "runtime/exec/core/run_context.h"
#include "runtime/provider/provider.h"

namespace pravo::driver {

// Requests to stop. The pointers are as in RunContext.
struct Signals {
  const std::atomic<int>* stop = nullptr;
  const std::atomic<bool>* stop_was_sent = nullptr;
  const std::atomic<bool>* terminating = nullptr;
  runtime::LeftBehind* left_behind = nullptr;
  // Called before a lock is taken. Until its result is destroyed, a signal must be counted instead of ending the
  // process.
  std::function<std::shared_ptr<void>()> watch = [] { return nullptr; };

  void connect(runtime::RunContext& context) const {
    context.stop = stop;
    context.stop_was_sent = stop_was_sent;
    context.terminating = terminating;
    context.left_behind = left_behind;
  }
};

struct Host {
  Environment environment;
  Signals signals;
  std::function<void(provider::Registry&)> add_providers;
  std::function<void(std::string_view)> notice = [](std::string_view) {};
  // The lines of TF_LOG, on any thread.
  std::function<void(std::string_view)> log_provider = [](std::string_view) {};
};

}  // namespace pravo::driver
