#include "tools/driver/repository/pattern.h"

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>

namespace pravo::repository {

namespace {

bool absorbs(char hole, char c) { return hole == kAnyText || (hole == kAnyName && c != '/'); }

// Most pairs differ in a known start or end.
template <class Iterator>
bool differ_before_hole(Iterator a, const Iterator& a_end, Iterator b, const Iterator& b_end) {
  for (; a != a_end && b != b_end && !is_hole(*a) && !is_hole(*b); ++a, ++b)
    if (*a != *b) return true;
  return false;
}

std::string without_wildcards(std::string_view glob) {
  std::string out;
  for (size_t i = 0; i < glob.size(); ++i) {
    if (glob.substr(i).starts_with("**")) {
      out += kAnyText;
      i += glob.substr(i).starts_with("**/") ? 2 : 1;
    } else if (glob[i] == '*' || glob[i] == '?') {
      out += kAnyName;
    } else if (glob[i] == '[' || glob[i] == '{') {
      // Up to the last bracket, so that nesting and escapes need no care.
      out += glob[i] == '[' && glob.find('/', i) == std::string_view::npos ? kAnyName : kAnyText;
      i = std::max(i, std::min(glob.find_last_of("]}"), glob.size()));
    } else {
      if (glob[i] == '\\' && i + 1 < glob.size()) ++i;
      out += glob[i];
    }
  }
  return out;
}

}  // namespace

bool overlap(std::string_view a, std::string_view b) {
  if (differ_before_hole(a.begin(), a.end(), b.begin(), b.end()) ||
      differ_before_hole(a.rbegin(), a.rend(), b.rbegin(), b.rend()))
    return false;
  // row[j]: some text fits the first i characters of `a` and the first j of `b`.
  std::vector<char> row(b.size() + 1);
  row[0] = 1;
  for (size_t i = 0;; ++i) {
    for (size_t j = 0; j < b.size(); ++j)
      if (row[j] != 0 && (is_hole(b[j]) || (i < a.size() && absorbs(a[i], b[j])))) row[j + 1] = 1;
    if (i == a.size()) return row.back() != 0;
    std::vector<char> next(row.size());
    for (size_t j = 0; j < row.size(); ++j) {
      if (row[j] == 0) continue;
      if (is_hole(a[i]) || (j < b.size() && absorbs(b[j], a[i]))) next[j] = 1;
      if (j < b.size() && a[i] == b[j]) next[j + 1] = 1;
    }
    row = std::move(next);
  }
}

std::string absolute_pattern(std::string_view directory, std::string_view path) {
  std::string whole(path);
  if (!path.starts_with('/') && !path.starts_with(kAnyText)) whole = std::string(directory) + "/" + whole;
  std::string out;
  for (size_t begin = 0; begin < whole.size();) {
    const size_t end = std::min(whole.find('/', begin), whole.size());
    const std::string_view part = std::string_view(whole).substr(begin, end - begin);
    if (part == "..") {
      if (last_name(out).find(kAnyText) != std::string_view::npos)
        out.assign(1, kAnyText);
      else if (!out.empty())
        out.erase(out.rfind('/'));
    } else if (!part.empty() && part != ".") {
      // An unknown directory may be `.`, so it takes the separator after it, too.
      if (begin > 0 && last_name(out) != kHoles.substr(0, 1)) out += '/';
      out += part;
    }
    begin = end + 1;
  }
  return out.empty() ? "/" : out;
}

std::string without_links(const std::string& pattern) {
  const size_t known = is_exact(pattern) ? pattern.size() : known_start(pattern).rfind('/');
  if (known == 0 || known == std::string::npos) return pattern;
  std::error_code error;
  const std::string real = std::filesystem::weakly_canonical(pattern.substr(0, known), error).string();
  return error ? pattern : real + pattern.substr(known);
}

std::set<std::string> places_of(const std::string& directory, const std::string& path) {
  std::set<std::string> out{absolute_pattern(directory, path)};
  const size_t up = known_start(path).rfind("/..");
  if (up == std::string_view::npos) return out;
  const std::string before = (path.starts_with('/') ? "" : directory + '/') + path.substr(0, up + 1);
  out.insert(absolute_pattern(without_links(before), path.substr(up + 1)));
  return out;
}

std::string parent_of(std::string_view path) {
  return std::string(path.substr(0, std::max<size_t>(path.rfind('/'), 1)));
}

bool is_within(std::string_view path, std::string_view directory) {
  return path.starts_with(directory) &&
         (path.size() == directory.size() || directory.ends_with('/') || path[directory.size()] == '/');
}

std::vector<std::string> glob_patterns(std::string_view glob) {
  const size_t open = glob.find('{');
  const size_t close = glob.find('}', open);
  if (close == std::string_view::npos || glob.find_first_of("[\\") != std::string_view::npos ||
      glob.find('{', open + 1) != std::string_view::npos)
    return {without_wildcards(glob)};
  std::vector<std::string> out;
  for (size_t begin = open + 1; begin <= close;) {
    const size_t end = std::min(glob.find(',', begin), close);
    std::string choice(glob.substr(0, open));
    choice.append(glob.substr(begin, end - begin)).append(glob.substr(close + 1));
    out.push_back(without_wildcards(choice));
    begin = end + 1;
  }
  return out;
}

}  // namespace pravo::repository
