#include "tools/driver/fix/line_diff.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <span>
#include <unordered_map>
#include <utility>

#include <fmt/format.h>

namespace pravo::driver {

namespace {

constexpr size_t kDiffContext = 3;

struct ComparedLines {
  std::vector<size_t> ids;    // equal lines have equal ids
  std::vector<bool> changed;  // has one more element, which is false
};

// Myers's algorithm in linear space, on the lines that both texts have. runtime::common_elements(), which plans use,
// picks other alignments among equally short ones and gives up on long edits, so neither can replace the other.
class LineMatcher {
 public:
  LineMatcher(ComparedLines& before, ComparedLines& after, size_t id_count) : sides_{&before, &after} {
    for (size_t side = 0; side < 2; ++side) {
      std::vector<bool> in_other(id_count);
      for (const size_t id : sides_[1 - side]->ids) in_other[id] = true;
      const std::vector<size_t>& ids = sides_[side]->ids;
      sides_[side]->changed.assign(ids.size(), true);
      sides_[side]->changed.push_back(false);
      for (size_t line = 0; line < ids.size(); ++line)
        if (in_other[ids[line]]) candidates_[side].push_back(line);
    }
  }

  void run() { match(candidates_[0], candidates_[1]); }

 private:
  using Lines = std::span<const size_t>;

  bool equal(size_t a, size_t b) const { return sides_[0]->ids[a] == sides_[1]->ids[b]; }
  void keep(size_t a, size_t b) { sides_[0]->changed[a] = sides_[1]->changed[b] = false; }

  void match(Lines a, Lines b) {
    for (; !a.empty() && !b.empty() && equal(a[0], b[0]); a = a.subspan(1), b = b.subspan(1)) keep(a[0], b[0]);
    for (; !a.empty() && !b.empty() && equal(a.back(), b.back()); a = a.first(a.size() - 1), b = b.first(b.size() - 1))
      keep(a.back(), b.back());
    if (a.empty() || b.empty()) return;
    const auto [x, y] = midpoint(a, b);
    match(a.first(x), b.first(y));
    match(a.subspan(x), b.subspan(y));
  }

  // A point on a shortest edit path, where the searches from both ends meet. The first lines differ, as do the last.
  std::pair<size_t, size_t> midpoint(Lines a, Lines b) const {
    const ptrdiff_t n = std::ssize(a);
    const ptrdiff_t m = std::ssize(b);
    // For each direction and each diagonal k = x - y from -m - 1: the furthest x, counted from that end.
    std::array<std::vector<ptrdiff_t>, 2> reach;
    for (auto& furthest : reach) furthest.assign(n + m + 3, -1);
    for (ptrdiff_t edits = 0;; ++edits) {
      for (const bool back : {false, true}) {
        ptrdiff_t* own = reach[back].data() + m + 1;
        const ptrdiff_t* other = reach[!back].data() + m + 1;
        for (ptrdiff_t step = edits; step >= -edits; step -= 2) {
          const ptrdiff_t k = back ? -step : step;
          if (k > n || k < -m) continue;
          ptrdiff_t x = edits == 0 ? 0 : own[k];
          if (own[k - 1] >= 0 && own[k - 1] < n) x = std::max(x, own[k - 1] + 1);
          if (own[k + 1] - k <= m) x = std::max(x, own[k + 1]);
          if (x < 0) continue;
          while (x < n && x - k < m && (back ? equal(a[n - 1 - x], b[m - 1 - x + k]) : equal(a[x], b[x - k]))) ++x;
          own[k] = x;
          if (other[n - m - k] >= 0 && x + other[n - m - k] >= n)
            return back ? std::pair(n - x, m - x + k) : std::pair(x, x - k);
        }
      }
    }
  }

  std::array<ComparedLines*, 2> sides_;
  std::array<std::vector<size_t>, 2> candidates_;
};

// Among equal lines, a run of changes has several possible positions. Runs are joined where they can be, and then put
// opposite a change of the other text, or else as late as possible.
void slide_changes(ComparedLines& lines, const ComparedLines& other) {
  // Whether the other text has a change after so many common lines.
  std::vector<bool> opposite(1);
  for (size_t i = 0; i < other.ids.size(); ++i) {
    if (other.changed[i])
      opposite.back() = true;
    else
      opposite.push_back(false);
  }
  size_t common = 0;
  for (size_t begin = 0; begin < lines.ids.size();) {
    if (!lines.changed[begin]) {
      ++begin;
      ++common;
      continue;
    }
    size_t end = begin;
    while (lines.changed[end]) ++end;
    auto slide_up = [&] {
      lines.changed[--begin] = true;
      lines.changed[--end] = false;
      --common;
    };
    size_t best_end = 0;
    for (size_t length = 0; length != end - begin;) {
      length = end - begin;
      while (begin > 0 && lines.ids[begin - 1] == lines.ids[end - 1]) {
        slide_up();
        while (begin > 0 && lines.changed[begin - 1]) --begin;
      }
      best_end = opposite[common] ? end : 0;
      while (end < lines.ids.size() && lines.ids[begin] == lines.ids[end]) {
        lines.changed[begin++] = false;
        lines.changed[end] = true;
        while (lines.changed[end]) ++end;
        if (opposite[++common]) best_end = end;
      }
    }
    while (best_end != 0 && best_end < end) slide_up();
    begin = end;
  }
}

struct DiffRow {
  char sign;
  size_t before;  // how many lines of each text precede it
  size_t after;
};

std::vector<DiffRow> diff_rows(std::string_view before, std::string_view after) {
  std::unordered_map<std::string_view, size_t> ids;
  ComparedLines a;
  ComparedLines b;
  for (std::string_view line : lines_with_endings(before)) a.ids.push_back(ids.emplace(line, ids.size()).first->second);
  for (std::string_view line : lines_with_endings(after)) b.ids.push_back(ids.emplace(line, ids.size()).first->second);
  LineMatcher(a, b, ids.size()).run();
  slide_changes(a, b);
  slide_changes(b, a);
  std::vector<DiffRow> rows;
  for (size_t i = 0, j = 0; i < a.ids.size() || j < b.ids.size();) {
    if (a.changed[i])
      rows.push_back({'-', i++, j});
    else if (b.changed[j])
      rows.push_back({'+', i, j++});
    else
      rows.push_back({' ', i++, j++});
  }
  return rows;
}

std::string hunk_range(size_t first, size_t count) {
  return count == 1 ? std::to_string(first + 1) : fmt::format("{},{}", count == 0 ? first : first + 1, count);
}

}  // namespace

std::vector<std::string_view> lines_with_endings(std::string_view text) {
  std::vector<std::string_view> lines;
  while (!text.empty()) {
    lines.push_back(text.substr(0, std::min(text.find('\n'), text.size() - 1) + 1));
    text.remove_prefix(lines.back().size());
  }
  return lines;
}

std::string unified_diff(std::string_view path, DiffSide before, DiffSide after) {
  if (before.text == after.text) return {};
  const std::vector<DiffRow> rows = diff_rows(before.text, after.text);
  const std::vector<std::string_view> old_lines = lines_with_endings(before.shown);
  const std::vector<std::string_view> new_lines = lines_with_endings(after.shown);
  std::string out = fmt::format("--- old/{0}\n+++ new/{0}\n", path);
  for (size_t first = 0; first < rows.size(); ++first) {
    if (rows[first].sign == ' ') continue;
    size_t last = first;
    for (size_t i = first; i < rows.size() && i <= last + 2 * kDiffContext + 1; ++i)
      if (rows[i].sign != ' ') last = i;
    const size_t begin = first - std::min(first, kDiffContext);
    const size_t end = std::min(last + kDiffContext + 1, rows.size());
    const DiffRow next = end < rows.size() ? rows[end] : DiffRow{' ', old_lines.size(), new_lines.size()};
    out += fmt::format("@@ -{} +{} @@\n", hunk_range(rows[begin].before, next.before - rows[begin].before),
                       hunk_range(rows[begin].after, next.after - rows[begin].after));
    for (size_t i = begin; i < end; ++i) {
      out += rows[i].sign;
      out += rows[i].sign == '+' ? new_lines[rows[i].after] : old_lines[rows[i].before];
      if (!out.ends_with('\n')) out += "\n\\ No newline at end of file\n";
    }
    first = last;
  }
  return out;
}

}  // namespace pravo::driver
