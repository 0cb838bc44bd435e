// Numbers of the languages have 64 bits, and sizes have only 32 in WebAssembly.
#pragma once

#include <algorithm>
#include <concepts>
#include <cstddef>
#include <cstdint>

namespace pravo {

// A number that is negative or does not fit becomes the largest size, which is beyond every range. A cast would keep
// its low bits, and so select some other element.
template <std::integral Number>
constexpr size_t to_size(Number number) {
  return static_cast<size_t>(std::min<uint64_t>(static_cast<uint64_t>(number), SIZE_MAX));
}

}  // namespace pravo
