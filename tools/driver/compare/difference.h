// One difference between the peer's plan and pravoc's.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace pravo::compare {

// No member holds a marked value.
struct Difference {
  enum class Kind : uint8_t { Action, Value, Output, Sensitivity, Order };
  Kind kind = Kind::Action;
  std::string address;
  std::string path;  // within the value, such as `.tags.Name`
  std::string peer;
  std::string pravoc;
  std::string_view deviation{};  // what docs/reference/deviations.md says of it; empty: it is not recognized
};

}  // namespace pravo::compare
