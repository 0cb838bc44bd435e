// Makes a remote backend's client into the store and the lock that StateManager works with.
#pragma once

#include <expected>
#include <memory>
#include <string>
#include <vector>

#include "runtime/backend/remote/client.h"
#include "runtime/backend/remote/lease.h"

namespace pravo::remote {

struct RemoteOptions {
  const runtime::StateCodec* codec = &runtime::state_v4_codec();
  std::string local_directory;                   // for this machine's copy of the journal, such as `.terraform`
  std::vector<std::string> spare_directories{};  // for when that is not writable
  std::string backup{};                          // a local file that gets the previous state; empty: none
  std::shared_ptr<Outage> outage = std::make_shared<Outage>();
  std::chrono::seconds lease_duration = kDefaultLeaseDuration;
};

runtime::StateBackend remote_state(std::shared_ptr<Backend> backend, const std::string& workspace,
                                   const RemoteOptions& options);

// "default" if the backend has it, then the others by name. With retries.
std::expected<std::vector<std::string>, Failure> list_workspaces(Backend& backend);

}  // namespace pravo::remote
