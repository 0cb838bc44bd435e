// The package regexp. The pattern is the first argument and the text the second.
#include <charconv>
#include <ctime>
#include <map>

#include "ir/base/unicode.h"
#include "ir/cue/encode.h"
#include "ir/cue/library/core_packages.h"
#include "ir/cue/regex.h"
#include "ir/value/limits.h"

namespace pravo::cue {

namespace regexp_package {
namespace {

using Groups = std::vector<std::string_view>;
using Names = std::vector<std::string>;

// The matches in a text from left to right. An empty one directly after another does not count.
class Matches {
 public:
  Matches(Regex regex, std::string_view text) : regex_(std::move(regex)), text_(text) {}

  // Empty after the last match.
  Result<Groups> next() {
    while (from_ <= text_.size()) {
      // Each search may read all the rest of the text, so the total time is not linear.
      if (++searches_ % kSearchesPerLook == 0 && out_of_time())
        return fail(EvalErrorKind::Limit,
                    "matching the pattern took longer than " + std::to_string(kMaxRegexSeconds) + " seconds");
      Groups groups = regex_.find(text_, from_);
      if (groups.empty()) break;
      const size_t end = static_cast<size_t>(groups[0].data() - text_.data()) + groups[0].size();
      const bool counts = end != last_end_;
      last_end_ = from_ = end;
      if (groups[0].empty()) from_ += end < text_.size() ? decode_utf8(text_, end).length : 1;
      if (counts) return groups;
    }
    return Groups();
  }

 private:
  static constexpr size_t kSearchesPerLook = 64;

  bool out_of_time() {
    if (searches_ == kSearchesPerLook) deadline_ = std::clock() + std::clock_t{kMaxRegexSeconds} * CLOCKS_PER_SEC;
    return std::clock() > deadline_;
  }

  Regex regex_;
  std::string_view text_;
  size_t from_ = 0;
  size_t last_end_ = std::string_view::npos;
  size_t searches_ = 0;
  std::clock_t deadline_ = 0;
};

using Shape = Result<Data> (*)(const Groups& groups, const Names& names);

Result<Data> whole_match(const Groups& groups, const Names&) { return Data::string(std::string(groups[0])); }

Result<Data> all_groups(const Groups& groups, const Names&) {
  BoundedList list;
  for (std::string_view group : groups)
    if (!list.add_string(group)) break;
  return list.finish();
}

Result<Data> named_groups(const Groups& groups, const Names& names) {
  std::map<std::string_view, std::string_view> sorted;
  for (size_t i = 0; i < groups.size(); ++i)
    if (!names[i].empty()) sorted[names[i]] = groups[i];
  Data::Fields fields;
  uint64_t size = 0;
  for (const auto& [name, text] : sorted) {
    size += text.size();
    if (size > kMaxSize) return too_large_value();
    fields.emplace_back(name, Data::string(std::string(text)));
  }
  return Data::structure(std::move(fields));
}

std::unique_ptr<EvalError> no_match(Arguments arguments) {
  return bad_argument(1, "no match of " + quoted_value(arguments[0]) + " in " + quoted_value(arguments[1]));
}

template <Shape shape>
Result<Data> find_first(Arguments arguments) {
  PRAVO_TRY(regex, Regex::compile(arguments[0].text()));
  const Groups groups = regex.find(arguments[1].text());
  if (groups.empty()) return no_match(arguments);
  return shape(groups, regex.group_names());
}

template <Shape shape>
Result<Data> find_all(Arguments arguments) {
  PRAVO_TRY(regex, Regex::compile(arguments[0].text()));
  PRAVO_TRY(most, int64_argument(arguments, 2));
  const Names names = regex.group_names();
  Matches matches(regex, arguments[1].text());
  BoundedList found;
  while (static_cast<int64_t>(found.size()) != most) {
    PRAVO_TRY(groups, matches.next());
    if (groups.empty()) break;
    PRAVO_TRY(element, shape(groups, names));
    if (!found.add(std::move(element))) break;
  }
  if (found.size() == 0) return no_match(arguments);
  return found.finish();
}

// Empty if there is no such group.
std::string_view group_text(std::string_view name, const Groups& groups, const Names& names) {
  size_t number = 0;
  const char* end = name.data() + name.size();
  const bool numeric = std::from_chars(name.data(), end, number).ptr == end;
  if (numeric && (name.front() != '0' || name.size() == 1))
    return number < groups.size() && name == std::to_string(number) ? groups[number] : "";
  for (size_t i = 0; i < groups.size(); ++i)
    if (names[i] == name && groups[i].data() != nullptr) return groups[i];
  return {};
}

size_t name_end(std::string_view text, size_t at) {
  while (at < text.size()) {
    const auto [c, length] = decode_utf8(text, at);
    if (c != '_' && !is_letter(c) && !is_decimal_digit(c)) break;
    at += length;
  }
  return at;
}

// Expands `$1`, `$name`, `${name}` and `$$`; any other `$` stands for itself.
void append_expanded(std::string& out, std::string_view rest, const Groups& groups, const Names& names) {
  for (size_t at = rest.find('$'); at != std::string_view::npos && out.size() <= kMaxText; at = rest.find('$')) {
    out += rest.substr(0, at);
    rest.remove_prefix(at + 1);
    const size_t braces = rest.starts_with('{') ? 1 : 0;
    const size_t end = name_end(rest, braces);
    if (end > braces && (braces == 0 || rest.substr(end).starts_with('}'))) {
      out += group_text(rest.substr(braces, end - braces), groups, names);
      rest.remove_prefix(end + braces);
    } else {
      out += '$';
      if (rest.starts_with('$')) rest.remove_prefix(1);
    }
  }
  out += rest;
}

template <bool expand>
Result<Data> replace_all(Arguments arguments) {
  PRAVO_TRY(regex, Regex::compile(arguments[0].text()));
  const std::string& text = arguments[1].text();
  const Names names = regex.group_names();
  Matches matches(regex, text);
  std::string out;
  const char* copied = text.data();
  while (out.size() <= kMaxText) {
    PRAVO_TRY(groups, matches.next());
    if (groups.empty()) return Data::string(std::move(out.append(copied, text.data() + text.size())));
    out.append(copied, groups[0].data());
    copied = groups[0].data() + groups[0].size();
    if (expand)
      append_expanded(out, arguments[2].text(), groups, names);
    else
      out += arguments[2].text();
  }
  return too_large_text();
}

Result<Data> match(Arguments arguments) {
  PRAVO_TRY(regex, Regex::compile(arguments[0].text()));
  return Data::boolean(regex.matches(arguments[1].text()));
}

Result<Data> valid(Arguments arguments) {
  if (Result<Regex> regex = Regex::compile(arguments[0].text()); !regex) return regex.take_error();
  return Data::boolean(true);
}

Result<Data> quote_meta(Arguments arguments) {
  constexpr std::string_view kSpecial = "\\.+*?()|[]{}^$";
  std::string out;
  for (char c : arguments[0].text()) {
    if (kSpecial.find(c) != std::string_view::npos) out += '\\';
    out += c;
  }
  return Data::string(std::move(out));
}

std::vector<Builtin> functions() {
  return {
      {"Find", {kString, kString}, kString, find_first<whole_match>},
      {"FindAll", {kString, kString, kInt}, kList, find_all<whole_match>},
      {"FindAllNamedSubmatch", {kString, kString, kInt}, kList, find_all<named_groups>},
      {"FindAllSubmatch", {kString, kString, kInt}, kList, find_all<all_groups>},
      {"FindNamedSubmatch", {kString, kString}, kStruct, find_first<named_groups>},
      {"FindSubmatch", {kString, kString}, kList, find_first<all_groups>},
      predicate("Match", {kString, kString}, match),
      {"QuoteMeta", {kString}, kString, quote_meta},
      {"ReplaceAll", {kString, kString, kString}, kString, replace_all<true>},
      {"ReplaceAllLiteral", {kString, kString, kString}, kString, replace_all<false>},
      predicate("Valid", {kString}, valid),
  };
}

}  // namespace
}  // namespace regexp_package

LibraryPackage make_regexp_package() { return {{}, regexp_package::functions(), {}}; }

}  // namespace pravo::cue
