// A connection to another machine by SSH, perhaps through a third one.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "runtime/provisioners/provisioner.h"

struct ssh_session_struct;  // of libssh

namespace pravo::runtime {

struct SshTarget {
  std::string host;
  unsigned port = 22;
  std::string user = "root";
  std::string password;
  std::string private_key;   // its text
  std::string certificate;   // as in a `-cert.pub` file
  std::string host_key;      // as in known_hosts, without the host; empty: any
  bool known_hosts = false;  // only a host key that the user's known_hosts has, or the machine's
  bool agent = true;
};

class SshSession {
 public:
  virtual ~SshSession() = default;

  struct Outcome {
    int status = 0;     // of the command; -1: there is none
    std::string fault;  // the connection's; empty: none
    bool interrupted = false;
  };
  // Runs a command with `input` on its standard input, which is then closed. Both of its outputs go to `output`.
  virtual Outcome run(const std::string& command, std::string_view input, ProvisionerOutput& output) = 0;
  // Runs a command in a pseudo-terminal, so that it ends even if it leaves processes in the background. Nobody types:
  // a command that waits for input reads end-of-file.
  virtual Outcome run_in_terminal(const std::string& command, ProvisionerOutput& output) = 0;
  // For who moves bytes through the connection, and leaves run() alone meanwhile.
  virtual ssh_session_struct* connection() = 0;
};

struct SshFault {
  std::string text;
  bool final = false;  // trying again will not help
};

// One attempt. Null, with the fault, when it does not come about. `through` (may be null) is a connection to the
// machine by way of which this one goes; it must outlive what is returned.
std::unique_ptr<SshSession> open_ssh(const SshTarget& target, SshSession* through, const ProvisionerWorld& world,
                                     SshFault& fault);

}  // namespace pravo::runtime
