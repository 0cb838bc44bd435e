// An SSH server, the ways to log in there, and how that can fail.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "runtime/ssh/known_hosts.h"

namespace pravo::ssh {

using Clock = std::chrono::steady_clock;

struct Address {
  std::string host;
  unsigned port = 0;
};

// One connection tries the private key, then the agent, then the password.
struct Credentials {
  std::string private_key;
  std::string passphrase;
  std::string certificate;  // as in a `-cert.pub` file
  std::string password;
  bool agent = false;
};

// Which host keys are accepted if the target has no `host_key`.
enum class HostTrust : uint8_t {
  Known,       // those in known_hosts
  KnownOrNew,  // also any key of a host that known_hosts does not list
  Any,
};

struct Target {
  Address address;
  std::string user;
  // Each gets its own connection, because servers limit the attempts of one.
  std::vector<Credentials> credentials;
  std::string empty_key_argument;  // a private key that was given as "", which may explain a rejected login
  std::string host_key;            // lines of `.pub` files or of `ssh-keyscan`
  HostTrust trust = HostTrust::Known;
  std::optional<HostKeys> accepted_keys;  // set by connect(), so that no later connection takes the host for new
  std::chrono::milliseconds max_silence = std::chrono::minutes(2);
};

struct Failure {
  enum class Kind : uint8_t {
    Network,         // refused, lost or timed out
    Rejected,        // the server has answered that it does not accept the login
    BadCredentials,  // a key or a certificate cannot be read
    Permanent,
    Cancelled,
  };
  Kind kind;
  std::string text;  // it quotes no setting, since any may be a secret
  std::string help{};
};

// Empty after a success.
using Status = std::optional<Failure>;

}  // namespace pravo::ssh
