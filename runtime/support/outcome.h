// Why a request to a remote service has failed.
#pragma once

#include <cstdint>
#include <expected>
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
Status status_of(const std::expected<T, Failure>& result) {
  return result ? Status() : result.error();
}

}  // namespace pravo::remote
