// Whether a run may go on with the work that it has under way (docs/decisions/leases.md).
#pragma once

#include <cstdint>

namespace pravo::runtime {

enum class Standing : uint8_t {
  Secure,   // no other run can have taken its lock over
  InDoubt,  // its lease has lapsed, and the store is out of reach
  Lost,
};

}  // namespace pravo::runtime
