// Connects to a server that may still be booting, directly or through a bastion host.
#pragma once

#include <functional>
#include <memory>

#include "runtime/ssh/session.h"

namespace pravo::ssh {

inline constexpr std::chrono::minutes kDefaultTimeout{5};

struct ConnectOptions {
  std::chrono::milliseconds timeout = kDefaultTimeout;  // no attempt starts after it
  // A new machine may get its keys after sshd has started. An old one may lock out a client that keeps trying.
  bool retries_login = false;
  std::function<bool()> is_cancelled;
  std::function<void(std::string)> progress;  // gets each line once
};

// `bastion` may be null. No credential is sent before the host key is accepted. Both targets get `accepted_keys`.
Status connect(Target& target, Target* bastion, const ConnectOptions& options, std::unique_ptr<Session>& out);

}  // namespace pravo::ssh
