// Strings: by line where they have several, and within a line where it is long.
#include <algorithm>
#include <optional>

#include <fmt/format.h>

#include "runtime/diff/diff.h"
#include "runtime/diff/sequence_match.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

std::vector<std::string_view> lines_of(std::string_view text) {
  std::vector<std::string_view> out;
  while (true) {
    size_t end = text.find('\n');
    out.push_back(text.substr(0, end));
    if (end == std::string_view::npos) break;
    text.remove_prefix(end + 1);
  }
  // A line break at the end starts no further line.
  if (out.size() > 1 && out.back().empty()) out.pop_back();
  return out;
}

// Words, and everything between them byte by byte. What is beyond ASCII is part of a word, so none is cut in two.
std::vector<std::string_view> words_of(std::string_view text) {
  auto in_word = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || (c & 0x80) != 0;
  };
  std::vector<std::string_view> out;
  for (size_t i = 0; i < text.size();) {
    size_t end = i + 1;
    while (in_word(text[i]) && end < text.size() && in_word(text[end])) ++end;
    out.push_back(text.substr(i, end - i));
    i = end;
  }
  return out;
}

// Bytes of the old line that others stand for in the new one.
struct Hunk {
  size_t before_begin, before_end, after_begin, after_end;
};

// Where a line changes. Nothing: more of it does than stays.
std::optional<std::vector<Hunk>> hunks_of(std::string_view before, std::string_view after, size_t context) {
  std::vector<std::string_view> old_words = words_of(before);
  std::vector<std::string_view> new_words = words_of(after);
  ElementNumbers numbers;
  std::vector<uint32_t> old_numbers;
  std::vector<uint32_t> new_numbers;
  for (std::string_view word : old_words) old_numbers.push_back(numbers.of(word));
  for (std::string_view word : new_words) new_numbers.push_back(numbers.of(word));
  auto begin_of = [](std::string_view text, const std::vector<std::string_view>& words, size_t i) {
    return i == words.size() ? text.size() : static_cast<size_t>(words[i].data() - text.data());
  };
  std::vector<Hunk> out;
  size_t i = 0;
  size_t k = 0;
  auto gap = [&](size_t end_before, size_t end_after) {
    if (i == end_before && k == end_after) return;
    Hunk hunk{begin_of(before, old_words, i), begin_of(before, old_words, end_before), begin_of(after, new_words, k),
              begin_of(after, new_words, end_after)};
    // What is close together is read together.
    if (!out.empty() && hunk.before_begin - out.back().before_end <= 2 * context) {
      out.back().before_end = hunk.before_end;
      out.back().after_end = hunk.after_end;
    } else {
      out.push_back(hunk);
    }
  };
  for (auto [old, now] : common_elements(old_numbers, new_numbers)) {
    gap(old, now);
    i = old + 1;
    k = now + 1;
  }
  gap(old_words.size(), new_words.size());
  size_t changed = 0;
  for (const Hunk& hunk : out)
    changed += std::max(hunk.before_end - hunk.before_begin, hunk.after_end - hunk.after_begin);
  if (2 * changed > std::max(before.size(), after.size())) return std::nullopt;
  return out;
}

// A hunk with so many bytes of what surrounds it, cut between characters.
std::string around(std::string_view text, size_t begin, size_t end, size_t before, size_t behind) {
  size_t from = begin - std::min(begin, before);
  size_t to = std::min(end + behind, text.size());
  while (from > 0 && (text[from] & 0xC0) == 0x80) --from;
  while (to < text.size() && (text[to] & 0xC0) == 0x80) ++to;
  return fmt::format("{}{}{}", from > 0 ? "..." : "", visible(text.substr(from, to - from)),
                     to < text.size() ? "..." : "");
}

// Whether a text is for programs alone: base64, hexadecimal digits.
bool is_encoded(std::string_view text) {
  return std::all_of(text.begin(), text.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '+' || c == '/' ||
           c == '=' || c == '-' || c == '_';
  });
}

}  // namespace

void Diff::open_text() {
  out_.text(out_.notation().open_text);
  end_of_line();
}

void Diff::close_text(std::string_view text, unsigned level) {
  if (out_.notation().has_heredocs) return out_.plain_line(level, out_.notation().close_text);
  // The line break before CUE's closing quotes is not part of the string.
  if (text.ends_with('\n')) out_.blank_line();
  out_.plain_line(level + 1, out_.notation().close_text);
}

void Diff::text(const Value& v, unsigned level) {
  open_text();
  for (std::string_view line : lines_of(v.as_string())) out_.plain_line(level + 1, visible(line));
  close_text(v.as_string(), level);
}

// Where the first difference is says as much of such texts as all of both would.
void Diff::encoded_change(std::string_view before, std::string_view after, unsigned level) {
  constexpr size_t kShown = 40;
  const auto [old, now] = std::mismatch(before.begin(), before.end(), after.begin(), after.end());
  const auto at = static_cast<size_t>(old - before.begin());
  out_.text(fmt::format("(encoded, {} -> {} bytes, first difference at byte {})", before.size(), after.size(), at));
  end_of_line();
  out_.line(level + 1, Mark::Delete);
  out_.text(around(before, at, std::min(at + kShown, before.size()), 0, 0));
  out_.line(level + 1, Mark::Create);
  out_.text(around(after, at, std::min(at + kShown, after.size()), 0, 0));
}

// A long string on one line, of which little changes. False: it is better shown whole.
bool Diff::line_change(std::string_view before, std::string_view after, unsigned level) {
  constexpr size_t kContext = 20;
  const size_t length = std::max(before.size(), after.size());
  if (length <= options_.width) return false;
  std::optional<std::vector<Hunk>> hunks = hunks_of(before, after, kContext);
  if (!hunks && is_encoded(before) && is_encoded(after)) {
    encoded_change(before, after, level);
    return true;
  }
  if (!hunks || hunks->empty()) return false;
  out_.text(fmt::format("(a string of {} bytes, changed in {} place{})", after.size(), hunks->size(),
                        hunks->size() == 1 ? "" : "s"));
  end_of_line();
  // Each line is filled, but not with what another one shows as changed.
  const size_t taken = 4 * (static_cast<size_t>(level) + 2) + 2 * std::string_view("...").size();
  const size_t room = options_.width > taken ? options_.width - taken : 0;
  for (size_t i = 0; i < hunks->size(); ++i) {
    const Hunk& hunk = (*hunks)[i];
    const size_t from = i == 0 ? 0 : (*hunks)[i - 1].after_end;
    const size_t to = i + 1 == hunks->size() ? after.size() : (*hunks)[i + 1].after_begin;
    const size_t changed = std::max(hunk.before_end - hunk.before_begin, hunk.after_end - hunk.after_begin);
    const size_t spare = std::max(2 * kContext, room - std::min(room, changed));
    const size_t before_it = hunk.after_begin - from;
    const size_t behind_it = to - hunk.after_end;
    const size_t left = std::min(before_it, std::max(spare / 2, spare - std::min(spare, behind_it)));
    const size_t right = std::min(behind_it, spare - left);
    out_.line(level + 1, Mark::Delete);
    out_.text(around(before, hunk.before_begin, hunk.before_end, left, right));
    out_.line(level + 1, Mark::Create);
    out_.text(around(after, hunk.after_begin, hunk.after_end, left, right));
  }
  return true;
}

void Diff::text_change(std::string_view before, std::string_view after, unsigned level) {
  open_text();
  std::vector<std::string_view> old_lines = lines_of(before);
  std::vector<std::string_view> new_lines = lines_of(after);
  ElementNumbers numbers;
  std::vector<uint32_t> old_numbers;
  std::vector<uint32_t> new_numbers;
  for (std::string_view line : old_lines) old_numbers.push_back(numbers.of(line));
  for (std::string_view line : new_lines) new_numbers.push_back(numbers.of(line));
  std::vector<Match> common = common_elements(old_numbers, new_numbers);
  size_t i = 0;
  size_t k = 0;
  constexpr size_t kContext = 3;
  // A changed part of a line stands out where there is colour.
  auto changed_line = [&](Mark mark, std::string_view line, const std::vector<Hunk>* hunks) {
    out_.line(level + 1, mark);
    if (hunks == nullptr) return out_.text(visible(line));
    size_t at = 0;
    for (const Hunk& hunk : *hunks) {
      size_t begin = mark == Mark::Delete ? hunk.before_begin : hunk.after_begin;
      size_t end = mark == Mark::Delete ? hunk.before_end : hunk.after_end;
      out_.text(visible(line.substr(at, begin - at)));
      if (end > begin)
        out_.style(mark == Mark::Delete ? "\033[31m" : "\033[32m", visible(line.substr(begin, end - begin)));
      at = end;
    }
    out_.text(visible(line.substr(at)));
  };
  auto gap = [&](size_t end_before, size_t end_after) {
    // Lines that are replaced by as many are versions of each other.
    std::vector<std::optional<std::vector<Hunk>>> hunks;
    if (out_.color() && end_before - i == end_after - k)
      for (size_t n = 0; n < end_before - i; ++n) hunks.push_back(hunks_of(old_lines[i + n], new_lines[k + n], 0));
    auto hunks_at = [&](size_t n) { return n < hunks.size() && hunks[n] ? &*hunks[n] : nullptr; };
    for (size_t n = 0; i < end_before; ++i, ++n) changed_line(Mark::Delete, old_lines[i], hunks_at(n));
    for (size_t n = 0; k < end_after; ++k, ++n) changed_line(Mark::Create, new_lines[k], hunks_at(n));
  };
  // Long runs of lines that stay are cut to what surrounds a change.
  for (size_t c = 0; c < common.size();) {
    gap(common[c].first, common[c].second);
    size_t run = c;
    while (run < common.size() && common[run].first == i + (run - c) && common[run].second == k + (run - c)) ++run;
    size_t length = run - c;
    bool first = c == 0 && i == 0 && k == 0;
    bool last = run == common.size() && common.back().first + 1 == old_lines.size() &&
                common.back().second + 1 == new_lines.size();
    size_t keep_before = first ? 0 : kContext;
    size_t keep_after = last ? 0 : kContext;
    for (size_t n = 0; n < length; ++n, ++i, ++k) {
      bool shown = length <= keep_before + keep_after + 1 || n < keep_before || n >= length - keep_after;
      if (shown)
        out_.plain_line(level + 1, visible(new_lines[k]));
      else if (n == keep_before)
        out_.remark(level + 1, hidden_count(length - keep_before - keep_after, "line"));
    }
    c = run;
  }
  gap(old_lines.size(), new_lines.size());
  if (before.ends_with('\n') != after.ends_with('\n'))
    out_.remark(level + 1, after.ends_with('\n') ? "# (trailing newline added)" : "# (trailing newline removed)");
  close_text(after, level);
}

}  // namespace pravo::runtime
