#include "ir/base/slips.h"

#include <algorithm>

namespace pravo {

bool is_slip(std::string_view written, std::string_view name, bool plurals) {
  constexpr size_t kLongestAbbreviation = 3;
  const std::string_view longer = written.size() > name.size() ? written : name;
  const std::string_view shorter = written.size() > name.size() ? name : written;
  if (longer.size() > shorter.size() + 1 || longer.size() <= kLongestAbbreviation || written == name) return false;
  const auto at =
      static_cast<size_t>(std::mismatch(shorter.begin(), shorter.end(), longer.begin()).first - shorter.begin());
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  const size_t word_end = std::min(longer.find('_', at), longer.size());
  if (longer.size() > shorter.size()) {
    const bool is_plural = longer[at] == 's' && word_end == at + 1 && at > 0 && longer[at - 1] != 's';
    return longer.substr(at + 1) == shorter.substr(at) && !is_digit(longer[at]) && (plurals || !is_plural);
  }
  size_t end = longer.size();
  while (longer[end - 1] == shorter[end - 1]) --end;
  const std::string_view one = longer.substr(at, end - at);
  const std::string_view other = shorter.substr(at, end - at);
  if (std::ranges::any_of(one, is_digit) || std::ranges::any_of(other, is_digit)) return false;
  const size_t word_begin = longer.substr(0, at).rfind('_') + 1;
  const bool in_word = end <= word_end && word_end - word_begin > kLongestAbbreviation;
  if (one.size() == 1) return in_word || one == "_";
  const auto is_moved = [](std::string_view from, std::string_view to) {
    return from.front() == to.back() && from.substr(1) == to.substr(0, to.size() - 1);
  };
  return (in_word || one.size() == 2) && (is_moved(one, other) || is_moved(other, one));
}

bool is_misspelling(std::string_view written, std::string_view name) {
  const auto folded = [](char c) {
    return c == '-' ? '_' : c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  };
  return written != name && (std::ranges::equal(written, name, {}, folded, folded) || is_slip(written, name, false));
}

}  // namespace pravo
