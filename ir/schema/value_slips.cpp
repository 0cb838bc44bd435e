#include "ir/schema/value_slips.h"

#include <algorithm>
#include <string>

#include <llvm/ADT/StringExtras.h>
#include <llvm/ADT/StringRef.h>

namespace pravo {

namespace {

constexpr size_t kLongestValueAbbreviation = 4;

std::string without_separators(std::string_view text) {
  std::string out;
  for (size_t i = 0; i < text.size(); ++i) {
    const bool is_in_number = i > 0 && i + 1 < text.size() && llvm::isDigit(text[i - 1]) && llvm::isDigit(text[i + 1]);
    if (!std::string_view("-_ ").contains(text[i]))
      out += llvm::toLower(text[i]);
    else if (is_in_number)
      out += '_';
  }
  return out;
}

// The letters around `at`, up to a change of case that starts a word: `SSD` in `StandardSSD_LRS`.
std::string_view word_of_value(std::string_view text, size_t at) {
  const auto is_lower = [&](size_t i) { return i < text.size() && text[i] >= 'a' && text[i] <= 'z'; };
  const auto continues = [&](size_t i) {
    return i > 0 && i < text.size() && llvm::isAlpha(text[i - 1]) && llvm::isAlpha(text[i]) &&
           (is_lower(i) || (!is_lower(i - 1) && !is_lower(i + 1)));
  };
  if (at >= text.size() || !llvm::isAlpha(text[at])) return {};
  size_t begin = at;
  size_t end = at + 1;
  while (continues(begin)) --begin;
  while (continues(end)) ++end;
  return text.substr(begin, end - begin);
}

// The longer text has a further letter at `at`. Both are in lower case.
bool is_slip_of_length(std::string_view longer, size_t at, std::string_view member) {
  const char letter = longer[at];
  const bool is_missing = longer.size() == member.size();
  // `large` and `xlarge` are sizes.
  if (!llvm::isAlpha(letter) || (letter == 'x' && longer.substr(at + 1).starts_with("large"))) return false;
  if (at > 0 && longer[at - 1] == letter) return true;
  const std::string_view word = word_of_value(member, is_missing || at == 0 ? at : at - 1);
  if (!is_missing) return word.size() > kLongestValueAbbreviation;
  // `HTTPS` is `HTTP` with a suffix.
  if (letter == 's' && at + 1 == longer.size() && word.size() <= kLongestValueAbbreviation + 1) return false;
  if (word.size() > kLongestValueAbbreviation) return true;
  // Short words after a digit are options, as in `x2iedn`. Of the others, `SFTP` and `GZRS` hold an abbreviation of
  // three letters, but hardly any holds one of two.
  const auto begin = static_cast<size_t>(word.data() - member.data());
  if (word.size() < 3 || (begin > 0 && llvm::isDigit(member[begin - 1]))) return false;
  return word.size() == 3 || word.find_first_of("aeiouAEIOU") != std::string_view::npos;
}

}  // namespace

bool is_respelling(std::string_view written, std::string_view member) {
  return std::ranges::any_of(member, llvm::isAlpha) && without_separators(written) == without_separators(member);
}

bool is_slip_of_value(std::string_view written, std::string_view member) {
  if (written.size() > member.size() + 1 || member.size() > written.size() + 1 || member.size() < 2) return false;
  const std::string one = llvm::StringRef(written).lower();
  const std::string other = llvm::StringRef(member).lower();
  const std::string_view longer = one.size() > other.size() ? one : other;
  const std::string_view shorter = one.size() > other.size() ? other : one;
  const auto at = static_cast<size_t>(std::ranges::mismatch(shorter, longer).in1 - shorter.begin());
  if (at == longer.size()) return false;
  // Any other two letters may be another code, such as that of a country.
  if (member.size() == 2 && one.size() <= 2) return false;
  if (longer.size() > shorter.size())
    return longer.substr(at + 1) == shorter.substr(at) && is_slip_of_length(longer, at, member);
  if (longer.substr(at + 1) == shorter.substr(at + 1))
    return llvm::isAlpha(one[at]) && word_of_value(member, at).size() > kLongestValueAbbreviation;
  if (!llvm::isAlpha(one[at]) && !llvm::isAlpha(other[at])) return false;
  return one[at] == other[at + 1] && one[at + 1] == other[at] && longer.substr(at + 2) == shorter.substr(at + 2);
}

}  // namespace pravo
