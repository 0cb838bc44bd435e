// Searches for scans that look at every source file.
#pragma once

#include <cstddef>
#include <string_view>

namespace pravo {

// As `text.find(word, from)`, which stops at each occurrence of the first letter and is slow where that is frequent.
size_t find_text(std::string_view text, std::string_view word, size_t from = 0);

inline bool contains_text(std::string_view text, std::string_view word) {
  return find_text(text, word) != std::string_view::npos;
}

}  // namespace pravo
