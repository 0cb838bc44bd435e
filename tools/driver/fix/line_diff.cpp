#include "tools/driver/fix/line_diff.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <unordered_set>

#include <fmt/format.h>

#include "runtime/diff/sequence_match.h"

namespace pravo::driver {

namespace {

constexpr size_t kDiffContext = 3;

struct ComparedLines {
  std::vector<uint32_t> ids;  // equal lines have equal ids
  std::vector<bool> changed;  // has one more element, which is false
};

// The lines that the other text has too. Leaving out the rest keeps the edit distance of a reformatted file small.
struct SharedLines {
  std::vector<size_t> positions;
  std::vector<uint32_t> ids;
};

SharedLines shared_lines(const ComparedLines& lines, const ComparedLines& other) {
  const std::unordered_set<uint32_t> in_other(other.ids.begin(), other.ids.end());
  SharedLines out;
  for (size_t line = 0; line < lines.ids.size(); ++line) {
    if (!in_other.contains(lines.ids[line])) continue;
    out.positions.push_back(line);
    out.ids.push_back(lines.ids[line]);
  }
  return out;
}

ComparedLines numbered_lines(std::string_view text, runtime::ElementNumbers& numbers) {
  ComparedLines out;
  for (const std::string_view line : lines_with_endings(text)) out.ids.push_back(numbers.of(line));
  out.changed.assign(out.ids.size(), true);
  out.changed.push_back(false);
  return out;
}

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
  runtime::ElementNumbers numbers;
  ComparedLines a = numbered_lines(before, numbers);
  ComparedLines b = numbered_lines(after, numbers);
  const SharedLines of_a = shared_lines(a, b);
  const SharedLines of_b = shared_lines(b, a);
  for (const auto& [i, j] : runtime::common_elements(of_a.ids, of_b.ids))
    a.changed[of_a.positions[i]] = b.changed[of_b.positions[j]] = false;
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
  // `patch` ends a name at its first space, unless a tab follows the name.
  std::string out =
      fmt::format("--- old/{0}{1}\n+++ new/{0}{1}\n", path, path.find(' ') == std::string_view::npos ? "" : "\t");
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
