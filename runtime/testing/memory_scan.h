// Looks for a secret that should be gone in this process's own memory.
#pragma once

#include <array>
#include <cstdint>
#include <fstream>
#include <sstream>
#include <string>
#include <string_view>

#include "ir/base/check.h"

namespace pravo::testing {

// What is looked for, kept in a form that is not found itself.
class Trace {
 public:
  // The end of a text: the beginning of freed memory belongs to the allocator.
  explicit Trace(std::string_view secret) {
    PRAVOC_CHECK(secret.size() >= 32);
    for (char c : secret.substr(secret.size() / 2)) masked_ += static_cast<char>(c ^ kMask);
  }

  // How often it lies in writable memory.
  size_t count() const {
    size_t found = 0;
    std::ifstream maps("/proc/self/maps");
    std::ifstream memory("/proc/self/mem", std::ios::binary);
    for (std::string line; std::getline(maps, line);) {
      std::istringstream fields(line);
      uintptr_t begin = 0;
      uintptr_t end = 0;
      char dash = 0;
      std::string rights;
      fields >> std::hex >> begin >> dash >> end >> rights;
      // AddressSanitizer keeps terabytes beside the program's memory, of which reading makes real pages.
      constexpr uintptr_t kMost = uintptr_t{1} << 32;
      if (!rights.starts_with("rw") || end - begin > kMost) continue;
      for (uintptr_t at = begin; at < end; at += buffer_.size() - masked_.size()) {
        const size_t size = std::min<uintptr_t>(buffer_.size(), end - at);
        memory.clear();
        memory.seekg(static_cast<std::streamoff>(at));
        if (!memory.read(buffer_.data(), static_cast<std::streamsize>(size))) break;
        found += count_in(at, size);
      }
    }
    buffer_.fill(0);
    return found;
  }

 private:
  static constexpr char kMask = 0x55;

  size_t count_in(uintptr_t base, size_t size) const {
    const auto own = reinterpret_cast<uintptr_t>(buffer_.data());
    size_t found = 0;
    const std::string_view read(buffer_.data(), size);
    const auto first = static_cast<char>(masked_[0] ^ kMask);
    for (size_t i = read.find(first); i != std::string_view::npos && i + masked_.size() <= size;
         i = read.find(first, i + 1)) {
      size_t same = 0;
      while (same < masked_.size() && static_cast<char>(buffer_[i + same] ^ kMask) == masked_[same]) ++same;
      const bool is_own = base + i >= own && base + i < own + buffer_.size();
      found += same == masked_.size() && !is_own ? 1 : 0;
    }
    return found;
  }

  std::string masked_;
  static inline std::array<char, 1 << 20> buffer_;
};

}  // namespace pravo::testing
