// The calls that one command made to a provider, to make them again without the client that chose them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "runtime/provider/protocol/methods.h"

namespace pravo::barerun {

struct Call {
  provider::Method method;
  uint64_t after;  // how many calls had ended when this one began
  std::string request;
  std::string response;
};

// In the order in which the calls ended.
using Recording = std::vector<Call>;

bool write_recording(const std::string& path, const Recording& calls);
std::optional<Recording> read_recording(const std::string& path);

}  // namespace pravo::barerun
