#include "frontend/terraform/lower/suggestions.h"

#include <algorithm>
#include <string>

#include <fmt/format.h>

#include "frontend/terraform/load/address.h"

namespace pravo::lower {

void suggest_name(Diagnostics::Builder builder, const SourceManager& sources, SourceRange range, std::string_view name,
                  std::string_view meant, std::string_view before) {
  if (meant.empty()) return;
  builder.help(fmt::format("did you mean `{}{}`?", before, meant));
  // A quoted name may be written with escapes.
  const size_t at = range.valid() ? sources.text(range).rfind(name) : std::string_view::npos;
  if (at == std::string_view::npos || !load::is_identifier(meant)) return;
  const uint32_t begin = range.begin + static_cast<uint32_t>(at);
  builder.fix({range.file, begin, begin + static_cast<uint32_t>(name.size())}, std::string(meant),
              fmt::format("write `{}{}`", before, meant));
}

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

}  // namespace pravo::lower
