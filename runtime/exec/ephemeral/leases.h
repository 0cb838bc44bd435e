// Ephemeral resources that are open: each is renewed when its provider asked for it, whatever else goes on, and closed
// once, with what the last renewal left.
#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "runtime/exec/providers/lease_provider.h"

namespace pravo::runtime {

class Leases {
 public:
  using Id = uint32_t;
  using Time = std::chrono::system_clock::time_point;
  // What happened to one of them meanwhile.
  struct News {
    Id lease;
    enum class Kind : uint8_t {
      Renewing,
      Renewed,
      Retrying,
      Failed,
      Abandoned,  // it has failed, and the lease was closed before the next attempt
    } kind;
    provider::Messages messages;
    std::chrono::steady_clock::duration elapsed{};
  };

  Leases() = default;
  // Waits for renewals that are under way. Nothing is closed.
  ~Leases();
  Leases(const Leases&) = delete;
  Leases& operator=(const Leases&) = delete;

  Id add(std::shared_ptr<LeaseProvider> provider, std::string type, std::string private_data,
         std::optional<Time> renew_at);
  // Waits for a renewal that is under way, then closes. On any thread, once for each.
  provider::Messages close(Id lease);
  // What is secret in the provider's own notes on it: text that must not be shown.
  std::string private_data(Id lease);
  // After it was closed.
  void forget_private_data(Id lease);

  // In the order in which it happened.
  std::vector<News> take_news();
  bool has_news() const { return has_news_.load(std::memory_order_relaxed); }

 private:
  struct Lease {
    std::shared_ptr<LeaseProvider> provider;
    std::string type;
    std::string private_data;
    std::optional<Time> renew_at;
    Time granted_at = std::chrono::system_clock::now();
    bool closing = false;
    bool renewing = false;
    std::thread renewal;  // the last one
  };
  void watch();
  void renew(Lease& lease, Id id);

  std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<std::unique_ptr<Lease>> leases_;
  std::vector<News> news_;
  std::atomic<bool> has_news_ = false;
  bool ending_ = false;
  std::thread watcher_;  // runs from the first lease that wants to be renewed
};

}  // namespace pravo::runtime
