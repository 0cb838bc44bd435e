// Which elements of two sequences stand for each other, in time that does not explode with their length.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "ir/value/value.h"

namespace pravo::runtime {

using Match = std::pair<size_t, size_t>;  // indexes in the sequence before and after

// Gives equal elements equal numbers, so that comparing them costs nothing.
class ElementNumbers {
 public:
  uint32_t of(std::string_view text);
  // A value that is not wholly known is equal to none.
  uint32_t of(const Value& value);

 private:
  uint32_t next_ = 0;
  std::unordered_map<std::string_view, uint32_t> texts_;
  std::unordered_multimap<uint64_t, std::pair<const Value*, uint32_t>> values_;
};

// The longest sequence of pairs of equal numbers, increasing in both. Where the sequences are long and have little in
// common, it is only a long one: what is there once in both, and what surrounds that.
std::vector<Match> common_elements(std::span<const uint32_t> before, std::span<const uint32_t> after);

}  // namespace pravo::runtime
