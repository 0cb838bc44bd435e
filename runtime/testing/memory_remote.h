// A remote backend in memory, whose requests a test can make fail.
#pragma once

#include <expected>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "runtime/backend/remote/client.h"

namespace pravo::runtime::testing {

struct MemoryServer {
  enum class Fault : uint8_t { None, Dropped, ReplyLost, Denied };

  std::mutex mutex;
  std::optional<std::string> data;
  unsigned version = 0;
  unsigned writes = 0;
  std::optional<runtime::LockInfo> lock;
  std::map<std::string, std::string> side;
  // Gets the name of a method: "put", "side remove".
  std::function<Fault(std::string_view)> fault = [](std::string_view /*request*/) { return Fault::None; };

  template <class Result, class Work>
  Result serve(std::string_view request, Work work) {
    const std::lock_guard guard(mutex);
    const Fault now = fault(request);
    if (now == Fault::None) return work();
    if (now == Fault::ReplyLost) std::ignore = work();
    remote::Failure failure{now == Fault::Denied ? remote::Failure::Kind::Denied : remote::Failure::Kind::Transient,
                            "injected"};
    if constexpr (std::is_same_v<Result, remote::Status>)
      return failure;
    else
      return std::unexpected(failure);
  }
};

class MemorySideStore final : public remote::SideStore {
 public:
  explicit MemorySideStore(MemoryServer& server) : server_(server) {}

  std::expected<std::vector<std::string>, remote::Failure> list() override {
    return server_.serve<std::expected<std::vector<std::string>, remote::Failure>>("side list", [&] {
      std::vector<std::string> names;
      names.reserve(server_.side.size());
      for (const auto& [name, text] : server_.side) names.push_back(name);
      return names;
    });
  }
  std::expected<std::optional<std::string>, remote::Failure> get(const std::string& name) override {
    return server_.serve<std::expected<std::optional<std::string>, remote::Failure>>(
        "side get", [&] { return server_.side.contains(name) ? std::optional(server_.side[name]) : std::nullopt; });
  }
  remote::Status put(const std::string& name, std::string_view data) override {
    return server_.serve<remote::Status>("side put", [&] {
      server_.side[name] = data;
      return std::nullopt;
    });
  }
  remote::Status remove(std::span<const std::string> names) override {
    return server_.serve<remote::Status>("side remove", [&] {
      for (const std::string& name : names) server_.side.erase(name);
      return std::nullopt;
    });
  }

 private:
  MemoryServer& server_;
};

class MemoryClient final : public remote::Client {
 public:
  explicit MemoryClient(MemoryServer& server) : server_(server), side_(server) {}

  std::string name() const override { return "memory"; }
  std::expected<remote::Stored, remote::Failure> get() override {
    return server_.serve<std::expected<remote::Stored, remote::Failure>>("get", [&] {
      return remote::Stored{server_.data, std::to_string(server_.version)};
    });
  }
  std::expected<std::string, remote::Failure> put(std::string_view data, const remote::Stored& base) override {
    return server_.serve<std::expected<std::string, remote::Failure>>(
        "put", [&]() -> std::expected<std::string, remote::Failure> {
          if (base.version != std::to_string(server_.version))
            return std::unexpected(remote::Failure{remote::Failure::Kind::Conflict, "stale"});
          server_.data = data;
          ++server_.writes;
          return std::to_string(++server_.version);
        });
  }
  remote::Status remove() override {
    return server_.serve<remote::Status>("remove", [&] {
      server_.data.reset();
      return std::nullopt;
    });
  }

  bool has_lock() const override { return true; }
  std::expected<remote::LockAttempt, remote::Failure> lock(const runtime::LockInfo& info) override {
    return server_.serve<std::expected<remote::LockAttempt, remote::Failure>>("lock", [&] {
      id_ = info.id;
      if (!server_.lock) server_.lock = info;
      return remote::LockAttempt{is_holder(), server_.lock.value_or(info)};
    });
  }
  std::expected<bool, remote::Failure> holds_lock() override {
    return server_.serve<std::expected<bool, remote::Failure>>("holds lock", [&] { return is_holder(); });
  }
  remote::Status unlock() override {
    return server_.serve<remote::Status>("unlock", [&] {
      if (is_holder()) server_.lock.reset();
      return std::nullopt;
    });
  }
  std::expected<std::optional<runtime::LockInfo>, remote::Failure> holder() override {
    return server_.serve<std::expected<std::optional<runtime::LockInfo>, remote::Failure>>(
        "holder", [&] { return server_.lock; });
  }
  remote::Status force_unlock(const std::string& id) override {
    return server_.serve<remote::Status>("force unlock", [&]() -> remote::Status {
      if (!server_.lock || server_.lock->id != id)
        return remote::Failure{remote::Failure::Kind::Conflict, "another id"};
      server_.lock.reset();
      return std::nullopt;
    });
  }
  remote::SideStore* side_store() override { return &side_; }

 private:
  bool is_holder() const { return server_.lock && server_.lock->id == id_; }

  MemoryServer& server_;
  MemorySideStore side_;
  std::string id_;
};

// One workspace, and retries without pauses.
class MemoryRemote final : public remote::Backend {
 public:
  MemoryServer server;

  std::expected<std::vector<std::string>, remote::Failure> workspaces() override { return std::vector<std::string>(); }
  std::unique_ptr<remote::Client> open(const std::string& /*workspace*/) override {
    return std::make_unique<MemoryClient>(server);
  }
  remote::RetryPolicy retry_policy() const override {
    return {.attempts = 20, .first_pause = {}, .longest_pause = {}, .is_strict = true};
  }
};

}  // namespace pravo::runtime::testing
