#include "runtime/diff/sequence_match.h"

#include <algorithm>
#include <optional>

namespace pravo::runtime {

uint32_t ElementNumbers::of(std::string_view text) {
  auto [found, added] = texts_.try_emplace(text, next_);
  if (added) ++next_;
  return found->second;
}

uint32_t ElementNumbers::of(const Value& value) {
  if (!value.is_wholly_known()) return next_++;
  uint64_t hash = value.hash();
  auto [begin, end] = values_.equal_range(hash);
  for (auto at = begin; at != end; ++at)
    if (at->second.first->equals_raw(value)) return at->second.second;
  values_.emplace(hash, std::pair(&value, next_));
  return next_++;
}

namespace {

// More insertions and deletions than this are not counted exactly: memory and time grow with their square.
constexpr size_t kMaxEdits = 1500;

using Numbers = std::span<const uint32_t>;

// The greedy algorithm of Myers ("An O(ND) difference algorithm", 1986). Nothing: too many edits.
std::optional<std::vector<Match>> exact(Numbers a, Numbers b) {
  const auto n = static_cast<int64_t>(a.size());
  const auto m = static_cast<int64_t>(b.size());
  if (n == 0 || m == 0) return std::vector<Match>{};
  const int64_t limit = std::min<int64_t>(n + m, kMaxEdits);
  // reach[k]: how far into `a` a path gets that ends on diagonal k = x - y. One copy a step, to go back.
  std::vector<int64_t> reach(static_cast<size_t>(2 * limit + 3), 0);
  auto at = [&](int64_t k) -> int64_t& { return reach[static_cast<size_t>(k + limit + 1)]; };
  std::vector<std::vector<int32_t>> trace;
  for (int64_t d = 0; d <= limit; ++d) {
    std::vector<int32_t> before;  // diagonals -d .. d, as they were before this step
    before.reserve(static_cast<size_t>(2 * d + 1));
    for (int64_t k = -d; k <= d; ++k) before.push_back(static_cast<int32_t>(at(k)));
    trace.push_back(std::move(before));
    for (int64_t k = -d; k <= d; k += 2) {
      int64_t x = k == -d || (k != d && at(k - 1) < at(k + 1)) ? at(k + 1) : at(k - 1) + 1;
      int64_t y = x - k;
      while (x < n && y < m && a[static_cast<size_t>(x)] == b[static_cast<size_t>(y)]) ++x, ++y;
      at(k) = x;
      if (x < n || y < m) continue;
      std::vector<Match> out;
      for (int64_t step = d; step >= 0; --step) {
        const std::vector<int32_t>& was = trace[static_cast<size_t>(step)];
        auto seen = [&](int64_t diagonal) -> int64_t {
          return diagonal < -step || diagonal > step ? -1 : was[static_cast<size_t>(diagonal + step)];
        };
        const int64_t diagonal = x - y;
        const bool down = diagonal == -step || (diagonal != step && seen(diagonal - 1) < seen(diagonal + 1));
        const int64_t from_x = step == 0 ? 0 : down ? seen(diagonal + 1) : seen(diagonal - 1);
        const int64_t from_y = step == 0 ? 0 : from_x - (down ? diagonal + 1 : diagonal - 1);
        while (x > from_x && y > from_y) {
          --x;
          --y;
          out.emplace_back(static_cast<size_t>(x), static_cast<size_t>(y));
        }
        x = from_x;
        y = from_y;
      }
      std::reverse(out.begin(), out.end());
      return out;
    }
  }
  return std::nullopt;
}

// What is there exactly once in both, in the longest order that both have.
std::vector<Match> anchors(Numbers a, Numbers b) {
  struct Seen {
    uint32_t in_a = 0, in_b = 0;
    size_t at_a = 0, at_b = 0;
  };
  std::unordered_map<uint32_t, Seen> seen;
  for (size_t i = 0; i < a.size(); ++i) {
    Seen& s = seen[a[i]];
    ++s.in_a;
    s.at_a = i;
  }
  for (size_t i = 0; i < b.size(); ++i) {
    auto found = seen.find(b[i]);
    if (found == seen.end()) continue;
    ++found->second.in_b;
    found->second.at_b = i;
  }
  std::vector<Match> once;
  for (const auto& [number, s] : seen)
    if (s.in_a == 1 && s.in_b == 1) once.emplace_back(s.at_a, s.at_b);
  std::sort(once.begin(), once.end());
  // The longest increasing subsequence of the second indexes, by patience sorting.
  std::vector<size_t> tops;
  std::vector<size_t> previous(once.size(), SIZE_MAX);
  for (size_t i = 0; i < once.size(); ++i) {
    auto pile = std::lower_bound(tops.begin(), tops.end(), i,
                                 [&](size_t top, size_t card) { return once[top].second < once[card].second; });
    if (pile != tops.begin()) previous[i] = *(pile - 1);
    if (pile == tops.end())
      tops.push_back(i);
    else
      *pile = i;
  }
  std::vector<Match> out;
  for (size_t i = tops.empty() ? SIZE_MAX : tops.back(); i != SIZE_MAX; i = previous[i]) out.push_back(once[i]);
  std::reverse(out.begin(), out.end());
  return out;
}

void match(Numbers before, Numbers after, size_t before_offset, size_t after_offset, bool anchored,
           std::vector<Match>& out) {
  size_t head = 0;
  while (head < before.size() && head < after.size() && before[head] == after[head]) {
    out.emplace_back(before_offset + head, after_offset + head);
    ++head;
  }
  size_t tail = 0;
  while (tail < before.size() - head && tail < after.size() - head &&
         before[before.size() - 1 - tail] == after[after.size() - 1 - tail])
    ++tail;
  Numbers a = before.subspan(head, before.size() - head - tail);
  Numbers b = after.subspan(head, after.size() - head - tail);
  if (std::optional<std::vector<Match>> found = exact(a, b)) {
    for (auto [i, k] : *found) out.emplace_back(before_offset + head + i, after_offset + head + k);
  } else if (!anchored) {
    // Between the anchors it is tried once more; their number bounds how often.
    size_t i = 0;
    size_t k = 0;
    for (auto [next_i, next_k] : anchors(a, b)) {
      match(a.subspan(i, next_i - i), b.subspan(k, next_k - k), before_offset + head + i, after_offset + head + k, true,
            out);
      out.emplace_back(before_offset + head + next_i, after_offset + head + next_k);
      i = next_i + 1;
      k = next_k + 1;
    }
    match(a.subspan(i), b.subspan(k), before_offset + head + i, after_offset + head + k, true, out);
  }
  for (size_t i = tail; i-- > 0;)
    out.emplace_back(before_offset + before.size() - 1 - i, after_offset + after.size() - 1 - i);
}

}  // namespace

std::vector<Match> common_elements(std::span<const uint32_t> before, std::span<const uint32_t> after) {
  std::vector<Match> out;
  match(before, after, 0, 0, false, out);
  return out;
}

}  // namespace pravo::runtime
