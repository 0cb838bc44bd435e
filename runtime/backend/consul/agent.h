// The address and the credentials of a Consul agent, from a backend's settings and the CONSUL_* variables.
#pragma once

#include <expected>

#include "runtime/backend/consul/api.h"
#include "runtime/support/settings.h"

namespace pravo::remote::consul {

// Reads the files that they name.
std::expected<Agent, Failure> find_agent(const Settings& settings);

}  // namespace pravo::remote::consul
