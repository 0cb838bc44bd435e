// The result of a request to a remote service.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

namespace pravo::remote {

struct Failure {
  enum class Kind : uint8_t {
    Transient,  // no usable answer: the network, a 5xx, throttling, a truncated body. It may or may not have had effect
    Conflict,   // the condition of a write does not hold, so nothing was changed
    Denied,     // the credentials lack a permission
    Permanent,
  };
  Kind kind = Kind::Permanent;
  std::string what;         // one fact in lower case; it never holds a credential, a key or a part of a state
  std::string argument{};   // the setting at fault, if there is one
  int64_t retry_after = 0;  // seconds for which the server has asked not to be called
  bool is_busy = false;     // the server has answered that it is throttling or unavailable
};

// Nothing: success.
using Status = std::optional<Failure>;

template <class T>
struct [[nodiscard]] Outcome {
  Outcome(T result) : value(std::move(result)) {}    // NOLINT(google-explicit-constructor)
  Outcome(Failure why) : failure(std::move(why)) {}  // NOLINT(google-explicit-constructor)

  T value{};
  Status failure;
};

}  // namespace pravo::remote
