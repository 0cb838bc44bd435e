#include "ir/base/text_search.h"

#include <cstdint>

namespace pravo {

size_t find_text(std::string_view text, std::string_view word, size_t from) {
  constexpr size_t kBlock = 128;
  if (word.empty() || from > text.size()) return text.find(word, from);
  const size_t middle = word.size() / 2;
  const size_t last = word.size() - 1;
  const size_t span = kBlock + last;
  for (; from + span <= text.size(); from += kBlock) {
    const char* block = text.data() + from;
    const auto matches = [&](size_t start, size_t i) -> uint8_t { return block[start + i] == word[i] ? 1 : 0; };
    // Three letters rule out nearly every block. A fixed length and no branch let compilers vectorise the loop.
    uint8_t candidates = 0;
    for (size_t start = 0; start < kBlock; ++start)
      candidates += matches(start, 0) & matches(start, middle) & matches(start, last);
    if (candidates == 0) continue;
    if (const size_t at = text.substr(from, span).find(word); at != std::string_view::npos) return from + at;
  }
  return text.find(word, from);
}

}  // namespace pravo
