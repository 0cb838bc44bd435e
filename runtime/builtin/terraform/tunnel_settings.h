// Decodes and validates the arguments of `terraform_ssh_tunnels`.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "runtime/provider/provider.h"
#include "runtime/ssh/target.h"

namespace pravo::builtin {

struct TunnelSettings {
  struct Port {
    std::string name;
    ssh::Address local;
    ssh::Address remote;
  };
  ssh::Target target;
  std::optional<std::chrono::milliseconds> timeout;
  std::vector<Port> ports;
};

// An unknown value is no error, but leaves the result incomplete.
TunnelSettings read_tunnel_settings(const Value& config, provider::Messages& messages);

// A message that quotes no argument, and so needs no redaction.
provider::Message tunnel_error(std::string_view argument, std::string summary, std::string help = {});

}  // namespace pravo::builtin
