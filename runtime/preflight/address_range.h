// A range of IP addresses in CIDR notation.
#pragma once

#include <optional>
#include <string_view>

#include "ir/base/ip_address.h"

namespace pravo::preflight {

struct AddressRange {
  IpNumber first = 0;
  IpNumber last = 0;
  bool is_v6 = false;

  // An address without a prefix length is a range of one.
  static std::optional<AddressRange> parse(std::string_view text);

  bool contains(const AddressRange& other) const {
    return is_v6 == other.is_v6 && first <= other.first && other.last <= last;
  }
  bool is_within(std::string_view text) const {
    const std::optional<AddressRange> outer = parse(text);
    return outer && outer->contains(*this);
  }
  bool overlaps(const AddressRange& other) const { return contains(other) || other.contains(*this); }
};

}  // namespace pravo::preflight
