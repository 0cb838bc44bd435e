#include "tools/driver/fix/masked_diff.h"

#include <algorithm>
#include <array>
#include <set>
#include <string_view>
#include <vector>

#include "runtime/support/visible.h"
#include "tools/driver/compile/excerpt_masks.h"
#include "tools/driver/compile/secret_text.h"
#include "tools/driver/fix/line_diff.h"

namespace pravo::driver {

namespace {

// Shorter texts also occur by chance.
constexpr size_t kShortestRepeatedSecret = 6;

// Keeps the line endings.
std::string with_masks(std::string_view text, const std::vector<bool>& hidden) {
  std::string out;
  for (size_t i = 0; i < text.size(); ++i) {
    if (!hidden[i] || text[i] == '\n')
      out += text[i];
    else if (i == 0 || !hidden[i - 1] || text[i - 1] == '\n')
      out += "...";
  }
  return out;
}

}  // namespace

std::string masked_diff(const FixedFile& file) {
  SourceManager sources;
  const std::array sides = {sources.add(file.path, file.before), sources.add(file.path, file.after)};
  std::array hidden = {std::vector<bool>(file.before.size()), std::vector<bool>(file.after.size())};
  // A literal may be known as a secret on one side only, as when its argument becomes write-only.
  std::array<std::set<std::string_view>, 2> known;
  for (size_t side = 0; side < 2; ++side) {
    const SourceRange whole{sides[side], 0, static_cast<uint32_t>(hidden[side].size())};
    for (const SourceRange secret : SecretText(sources).masked_ranges(whole)) {
      std::fill(hidden[side].begin() + secret.begin, hidden[side].begin() + secret.end, true);
      if (secret.end - secret.begin >= kShortestRepeatedSecret) known[side].insert(sources.text(secret));
    }
  }
  for (size_t side = 0; side < 2; ++side) {
    const auto hide_copies = [&](std::string_view secret, std::string_view text, size_t offset) {
      for (size_t at = text.find(secret); at != std::string_view::npos; at = text.find(secret, at + 1))
        std::fill_n(hidden[side].begin() + static_cast<ptrdiff_t>(offset + at), secret.size(), true);
    };
    for (const std::string_view secret : known[1 - side])
      if (!known[side].contains(secret)) hide_copies(secret, sources.text(sides[side]), 0);
    for (const SourceRange comment : comment_lines(sources, sides[side]))
      for (const std::string_view secret : known[side]) hide_copies(secret, sources.text(comment), comment.begin);
  }
  const std::string before = with_masks(file.before, hidden[0]);
  const std::string after = with_masks(file.after, hidden[1]);
  return unified_diff(printable(file.path), {file.before, before}, {file.after, after});
}

}  // namespace pravo::driver
