// The ephemeral resource `terraform_ssh_tunnels`: an SSH connection for as long as a phase runs, and local TCP ports
// that lead through it.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "runtime/provider/provider.h"
#include "runtime/ssh/tunnel.h"

namespace pravo::builtin {

// Those of one provider instance. For any thread.
class TunnelResource {
 public:
  static provider::Messages validate(const Value& config);
  provider::OpenResponse open(const Value& config, const provider::OpenContext& context);
  provider::Messages close(std::string_view private_data);

 private:
  std::mutex mutex_;
  std::map<std::string, std::unique_ptr<ssh::Tunnel>, std::less<>> open_;
  unsigned next_ = 0;
};

}  // namespace pravo::builtin
