// Durations in Go's syntax: "1h30m", "-1.5h", "100ms".
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace pravo {

// In nanoseconds. Nothing if the string is malformed or out of range.
std::optional<int64_t> parse_duration(std::string_view text);

// The same for a time limit, which cannot be negative.
std::optional<std::chrono::milliseconds> parse_timeout(std::string_view text);

// In whole seconds: "8s", "2m30s".
std::string format_seconds(std::chrono::nanoseconds duration);

}  // namespace pravo
