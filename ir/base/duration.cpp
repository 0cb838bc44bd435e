#include "ir/base/duration.h"

#include <algorithm>

namespace pravo {

namespace {

constexpr uint64_t kMaxNanoseconds = uint64_t{1} << 63;

// Removes the digits at the start of `text` and returns them.
std::string_view take_duration_digits(std::string_view& text) {
  const std::string_view digits = text.substr(0, text.find_first_not_of("0123456789"));
  text.remove_prefix(digits.size());
  return digits;
}

// 0 for an unknown unit.
uint64_t nanoseconds_of_unit(std::string_view unit) {
  if (unit == "ns") return 1;
  if (unit == "us" || unit == "\xC2\xB5s" || unit == "\xCE\xBCs") return 1000;
  if (unit == "ms") return 1'000'000;
  if (unit == "s") return 1'000'000'000;
  if (unit == "m") return 60'000'000'000;
  return unit == "h" ? 3'600'000'000'000 : 0;
}

// Removes one number and its unit from the start of `text`.
std::optional<uint64_t> take_duration_term(std::string_view& text) {
  const std::string_view whole_digits = take_duration_digits(text);
  std::string_view fraction_digits;
  if (text.starts_with('.')) {
    text.remove_prefix(1);
    fraction_digits = take_duration_digits(text);
  }
  const size_t unit_size = std::min(text.find_first_of(".0123456789"), text.size());
  const uint64_t unit = nanoseconds_of_unit(text.substr(0, unit_size));
  text.remove_prefix(unit_size);
  if (unit == 0 || (whole_digits.empty() && fraction_digits.empty())) return std::nullopt;

  uint64_t whole = 0;
  for (const char digit : whole_digits) {
    if (whole > kMaxNanoseconds / 10) return std::nullopt;
    whole = whole * 10 + static_cast<uint64_t>(digit - '0');
  }
  if (whole > kMaxNanoseconds / unit) return std::nullopt;
  uint64_t fraction = 0;
  double scale = 1;
  for (const char digit : fraction_digits) {
    if (fraction > (kMaxNanoseconds - 1) / 10) break;  // further digits are below a nanosecond
    fraction = fraction * 10 + static_cast<uint64_t>(digit - '0');
    scale *= 10;
  }
  return whole * unit + static_cast<uint64_t>(static_cast<double>(fraction) * (static_cast<double>(unit) / scale));
}

}  // namespace

std::optional<int64_t> parse_duration(std::string_view text) {
  const bool negative = text.starts_with('-');
  if (negative || text.starts_with('+')) text.remove_prefix(1);
  if (text == "0") return 0;
  if (text.empty()) return std::nullopt;
  uint64_t total = 0;
  while (!text.empty()) {
    const std::optional<uint64_t> term = take_duration_term(text);
    if (!term || *term > kMaxNanoseconds - total) return std::nullopt;
    total += *term;
  }
  if (negative) return static_cast<int64_t>(0 - total);
  if (total == kMaxNanoseconds) return std::nullopt;
  return static_cast<int64_t>(total);
}

std::optional<std::chrono::milliseconds> parse_timeout(std::string_view text) {
  // The cap keeps a deadline of now + timeout from overflowing.
  constexpr int64_t kLongestMilliseconds = 1'000'000'000'000;
  const std::optional<int64_t> nanoseconds = parse_duration(text);
  if (!nanoseconds || *nanoseconds < 0) return std::nullopt;
  return std::chrono::milliseconds(std::min(*nanoseconds / 1'000'000, kLongestMilliseconds));
}

std::string format_seconds(std::chrono::nanoseconds duration) {
  const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(duration).count();
  return (seconds < 60 ? "" : std::to_string(seconds / 60) + "m") + std::to_string(seconds % 60) + "s";
}

}  // namespace pravo
