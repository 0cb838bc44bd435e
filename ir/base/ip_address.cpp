#include "ir/base/ip_address.h"

#include <algorithm>
#include <vector>

#include <fmt/compile.h>
#include <fmt/format.h>

#include "ir/base/encoding.h"

namespace pravo {

std::optional<uint64_t> parse_bounded_decimal(std::string_view text, uint64_t max) {
  if (text.empty()) return std::nullopt;
  uint64_t value = 0;
  for (char c : text) {
    if (c < '0' || c > '9') return std::nullopt;
    value = value * 10 + static_cast<uint64_t>(c - '0');
    if (value > max) return std::nullopt;
  }
  return value;
}

std::optional<uint64_t> parse_ipv4(std::string_view text) {
  uint64_t address = 0;
  for (int i = 0; i < 4; ++i) {
    size_t dot = i < 3 ? text.find('.') : text.size();
    if (dot == std::string_view::npos) return std::nullopt;
    std::optional<uint64_t> part = parse_bounded_decimal(text.substr(0, dot), 255);
    if (!part) return std::nullopt;
    address = address << 8 | *part;
    text.remove_prefix(std::min(dot + 1, text.size()));
  }
  return text.empty() ? std::optional<uint64_t>(address) : std::nullopt;
}

std::optional<IpNumber> parse_ipv6(std::string_view text) {
  std::vector<uint32_t> groups;
  size_t gap = SIZE_MAX;  // before which group the `::` stands
  if (text.starts_with("::")) {
    gap = 0;
    text.remove_prefix(2);
  }
  while (!text.empty()) {
    if (groups.size() >= 8) return std::nullopt;
    size_t end = static_cast<size_t>(std::find(text.begin(), text.end(), ':') - text.begin());
    std::string_view part = text.substr(0, end);
    if (part.find('.') != std::string_view::npos) {
      std::optional<uint64_t> v4 = parse_ipv4(part);
      if (!v4 || end != text.size()) return std::nullopt;
      groups.push_back(static_cast<uint32_t>(*v4 >> 16));
      groups.push_back(static_cast<uint32_t>(*v4 & 0xFFFF));
      text = {};
      break;
    }
    if (part.empty() || part.size() > 4) return std::nullopt;
    uint32_t value = 0;
    for (char c : part) {
      int digit = hex_digit(c);
      if (digit < 0) return std::nullopt;
      value = value * 16 + static_cast<uint32_t>(digit);
    }
    groups.push_back(value);
    text.remove_prefix(end);
    if (text.empty()) break;
    text.remove_prefix(1);
    if (text.empty()) return std::nullopt;  // ends with a single colon
    if (text.starts_with(':')) {
      if (gap != SIZE_MAX) return std::nullopt;
      gap = groups.size();
      text.remove_prefix(1);
    }
  }
  if (groups.size() > 8 || (gap == SIZE_MAX && groups.size() != 8) || (gap != SIZE_MAX && groups.size() == 8))
    return std::nullopt;
  if (gap != SIZE_MAX) groups.insert(groups.begin() + static_cast<std::ptrdiff_t>(gap), 8 - groups.size(), 0);
  IpNumber address = 0;
  for (uint32_t group : groups) address = address << 16 | group;
  return address;
}

std::string ipv4_text(uint32_t address) {
  return fmt::format(FMT_COMPILE("{}.{}.{}.{}"), address >> 24, address >> 16 & 255, address >> 8 & 255, address & 255);
}

std::string ipv6_text(IpNumber address) {
  unsigned groups[8];
  for (int i = 0; i < 8; ++i) groups[i] = static_cast<unsigned>(address >> (112 - 16 * i) & 0xFFFF);
  // The first of the longest runs of zero groups, if longer than one, becomes `::`.
  int best = -1;
  int best_length = 1;
  for (int i = 0; i < 8;) {
    int end = i;
    while (end < 8 && groups[end] == 0) ++end;
    if (end - i > best_length) {
      best = i;
      best_length = end - i;
    }
    i = end > i ? end : i + 1;
  }
  std::string out;
  for (int i = 0; i < 8; ++i) {
    if (i == best) {
      out += "::";
      i += best_length - 1;
      continue;
    }
    if (i > 0 && !out.ends_with(':')) out += ':';
    out += fmt::format("{:x}", groups[i]);
  }
  return out;
}

}  // namespace pravo
