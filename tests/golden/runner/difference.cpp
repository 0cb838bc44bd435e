#include "tests/golden/runner/difference.h"

#include <algorithm>
#include <vector>

#include "runtime/diff/sequence_match.h"
#include "tests/golden/runner/test_file.h"

namespace pravo::testing {

std::string difference(std::string_view expected, std::string_view found) {
  std::vector<std::string_view> a = split_lines(expected);
  std::vector<std::string_view> b = split_lines(found);
  runtime::ElementNumbers numbers;
  auto numbered = [&](const std::vector<std::string_view>& texts) {
    std::vector<uint32_t> out;
    out.reserve(texts.size());
    for (const std::string_view text : texts) out.push_back(numbers.of(text));
    return out;
  };
  std::vector<runtime::Match> common = runtime::common_elements(numbered(a), numbered(b));
  common.emplace_back(a.size(), b.size());

  struct Line {
    char sign;
    std::string_view text;
  };
  std::vector<Line> lines;
  runtime::Match next{0, 0};
  for (const auto& [in_a, in_b] : common) {
    for (size_t i = next.first; i < in_a; ++i) lines.push_back({'-', a[i]});
    for (size_t i = next.second; i < in_b; ++i) lines.push_back({'+', b[i]});
    if (in_a < a.size()) lines.push_back({' ', a[in_a]});
    next = {in_a + 1, in_b + 1};
  }

  constexpr size_t kAround = 3;
  std::vector<bool> shown(lines.size());
  for (size_t i = 0; i < lines.size(); ++i) {
    if (lines[i].sign == ' ') continue;
    for (size_t n = i - std::min(i, kAround); n < std::min(lines.size(), i + kAround + 1); ++n) shown[n] = true;
  }
  std::string out;
  for (size_t i = 0; i < lines.size(); ++i) {
    if (!shown[i]) {
      if (i == 0 || shown[i - 1]) out += "  ...\n";
      continue;
    }
    out += lines[i].sign;
    out += ' ';
    out += lines[i].text;
    out += '\n';
  }
  // Equal line by line: what differs is the end.
  if (std::find(shown.begin(), shown.end(), true) == shown.end()) out += "  (the final line break differs)\n";
  return out;
}

}  // namespace pravo::testing
