// The package strings. Indexes count bytes, except in the functions named after runes.
#include <algorithm>
#include <cstring>

#include "ir/base/sizes.h"
#include "ir/base/unicode.h"
#include "ir/cue/library/core_packages.h"
#include "ir/cue/operators.h"
#include "ir/value/limits.h"

namespace pravo::cue {

namespace strings_package {
namespace {

constexpr size_t kNone = std::string_view::npos;

// Unlike string_view::find(), memmem() takes linear time on any input.
size_t search_text(std::string_view text, std::string_view part, size_t from = 0) {
  const void* found = memmem(text.data() + from, text.size() - from, part.data(), part.size());
  return found == nullptr ? kNone : static_cast<size_t>(static_cast<const char*>(found) - text.data());
}

Data index_value(size_t index) { return index == kNone ? Data::integer(-1) : count_value(index); }

// The members of a string, or white space.
class RuneSet {
 public:
  RuneSet() = default;
  explicit RuneSet(std::string_view members) : spaces_(false) {
    for (size_t at = 0; at < members.size(); at += decode_utf8(members, at).length)
      members_.push_back(decode_utf8(members, at).value);
    std::sort(members_.begin(), members_.end());
  }

  // The offset of the first rune at or after `from` that is, or is not, a member; the size if there is none.
  size_t first(std::string_view text, bool member, size_t from = 0) const {
    while (from < text.size() && has(text, from) != member) from += decode_utf8(text, from).length;
    return from;
  }
  size_t last(std::string_view text, bool member) const {
    size_t found = kNone;
    for (size_t at = 0; at < text.size(); at += decode_utf8(text, at).length)
      if (has(text, at) == member) found = at;
    return found;
  }
  Data trim(std::string_view text, bool left, bool right) const {
    if (left) text.remove_prefix(first(text, false));
    if (right) {
      const size_t at = last(text, false);
      text = text.substr(0, at == kNone ? 0 : at + decode_utf8(text, at).length);
    }
    return Data::string(std::string(text));
  }

 private:
  bool has(std::string_view text, size_t at) const {
    const int32_t c = decode_utf8(text, at).value;
    return spaces_ ? is_space(c) : std::binary_search(members_.begin(), members_.end(), c);
  }

  std::vector<int32_t> members_;
  bool spaces_ = true;
};

Result<Data> byte_at(Arguments arguments) {
  const std::string& text = arguments[0].text();
  PRAVO_TRY(index, int64_argument(arguments, 1, 0, std::ssize(text) - 1));
  return Data::integer(static_cast<unsigned char>(text[to_size(index)]));
}

Result<Data> byte_slice(Arguments arguments) {
  const std::string& text = arguments[0].text();
  PRAVO_TRY(start, int64_argument(arguments, 1, 0, std::ssize(text)));
  PRAVO_TRY(end, int64_argument(arguments, 2, start, std::ssize(text)));
  return Data::bytes(text.substr(to_size(start), to_size(end - start)));
}

Result<Data> runes(Arguments arguments) {
  const std::string& text = arguments[0].text();
  BoundedList list;
  for (size_t at = 0; at < text.size() && list.add(Data::integer(decode_utf8(text, at).value));)
    at += decode_utf8(text, at).length;
  return list.finish();
}

size_t skip_runes(std::string_view text, size_t at, int64_t count) {
  for (; count > 0; --count) at += decode_utf8(text, at).length;
  return at;
}

Result<Data> slice_runes(Arguments arguments) {
  const std::string& text = arguments[0].text();
  const auto count = static_cast<int64_t>(count_code_points(text));
  PRAVO_TRY(start, int64_argument(arguments, 1, 0, count));
  PRAVO_TRY(end, int64_argument(arguments, 2, start, count));
  const size_t first = skip_runes(text, 0, start);
  return Data::string(text.substr(first, skip_runes(text, first, end - start) - first));
}

template <bool at_least>
Result<Data> has_runes(Arguments arguments) {
  PRAVO_TRY(bound, int64_argument(arguments, 1));
  const auto count = static_cast<int64_t>(count_code_points(arguments[0].text()));
  return Data::boolean(at_least ? count >= bound : count <= bound);
}

// With `initials`, only the first rune and those after white space change.
template <int32_t (*map)(int32_t), bool initials>
Result<Data> change_case(Arguments arguments) {
  const std::string& text = arguments[0].text();
  StrBuilder out;
  bool change = true;
  for (size_t at = 0; at < text.size();) {
    const auto [c, length] = decode_utf8(text, at);
    append_utf8(out, static_cast<uint32_t>(change ? map(c) : c));
    change = !initials || is_space(c);
    at += length;
  }
  return Data::string(std::string(out.view()));
}

Result<Data> compare(Arguments arguments) {
  return Data::integer(std::clamp(arguments[0].text().compare(arguments[1].text()), -1, 1));
}

Result<Data> count(Arguments arguments) {
  const std::string& text = arguments[0].text();
  const std::string& part = arguments[1].text();
  if (part.empty()) return count_value(count_code_points(text) + 1);
  size_t found = 0;
  for (size_t at = search_text(text, part); at != kNone; at = search_text(text, part, at + part.size())) ++found;
  return count_value(found);
}

Result<Data> contains(Arguments arguments) {
  return Data::boolean(search_text(arguments[0].text(), arguments[1].text()) != kNone);
}

Result<Data> index(Arguments arguments) { return index_value(search_text(arguments[0].text(), arguments[1].text())); }

Result<Data> last_index(Arguments arguments) {
  // Reversed, since there is no linear search from the end.
  const std::string text(arguments[0].text().rbegin(), arguments[0].text().rend());
  const std::string part(arguments[1].text().rbegin(), arguments[1].text().rend());
  const size_t at = search_text(text, part);
  return index_value(at == kNone ? kNone : text.size() - at - part.size());
}

size_t find_any(Arguments arguments) {
  const size_t at = RuneSet(arguments[1].text()).first(arguments[0].text(), true);
  return at == arguments[0].text().size() ? kNone : at;
}

Result<Data> contains_any(Arguments arguments) { return Data::boolean(find_any(arguments) != kNone); }

Result<Data> index_any(Arguments arguments) { return index_value(find_any(arguments)); }

Result<Data> last_index_any(Arguments arguments) {
  return index_value(RuneSet(arguments[1].text()).last(arguments[0].text(), true));
}

// A third argument that is not negative bounds the number of pieces.
template <bool keep_separator>
Result<Data> split(Arguments arguments) {
  PRAVO_TRY(most, arguments.size() > 2 ? int64_argument(arguments, 2) : Result<int64_t>(-1));
  std::string_view rest = arguments[0].text();
  const std::string& separator = arguments[1].text();
  BoundedList pieces;
  if (most == 0 || (rest.empty() && separator.empty())) return pieces.finish();
  while (static_cast<int64_t>(pieces.size()) + 1 != most) {
    const size_t at = separator.empty() ? decode_utf8(rest, 0).length : search_text(rest, separator);
    if (at >= rest.size() || !pieces.add_string(rest.substr(0, keep_separator ? at + separator.size() : at))) break;
    rest.remove_prefix(at + separator.size());
  }
  pieces.add_string(rest);
  return pieces.finish();
}

Result<Data> fields(Arguments arguments) {
  const std::string_view text = arguments[0].text();
  const RuneSet spaces;
  BoundedList words;
  for (size_t at = spaces.first(text, false); at < text.size();) {
    const size_t end = spaces.first(text, true, at);
    if (!words.add_string(text.substr(at, end - at))) break;
    at = spaces.first(text, false, end);
  }
  return words.finish();
}

Result<Data> join(Arguments arguments) {
  PRAVO_TRY(parts, list_argument(arguments, 0, kString));
  std::string out;
  for (const Data& part : parts) {
    if (&part != parts.data()) out += arguments[1].text();
    out += part.text();
    if (out.size() > kMaxText) return too_large_text();
  }
  return Data::string(std::move(out));
}

Result<Data> has_prefix(Arguments arguments) {
  return Data::boolean(arguments[0].text().starts_with(arguments[1].text()));
}

Result<Data> has_suffix(Arguments arguments) {
  return Data::boolean(arguments[0].text().ends_with(arguments[1].text()));
}

Result<Data> repeat(Arguments arguments) { return apply_binary(Operator::Multiply, arguments[0], arguments[1]); }

template <bool left, bool right>
Result<Data> trim(Arguments arguments) {
  return RuneSet(arguments[1].text()).trim(arguments[0].text(), left, right);
}

Result<Data> trim_space(Arguments arguments) { return RuneSet().trim(arguments[0].text(), true, true); }

Result<Data> trim_prefix(Arguments arguments) {
  const std::string& text = arguments[0].text();
  const std::string& prefix = arguments[1].text();
  return text.starts_with(prefix) ? Data::string(text.substr(prefix.size())) : arguments[0];
}

Result<Data> trim_suffix(Arguments arguments) {
  const std::string& text = arguments[0].text();
  const std::string& suffix = arguments[1].text();
  return text.ends_with(suffix) ? Data::string(text.substr(0, text.size() - suffix.size())) : arguments[0];
}

Result<Data> replace(Arguments arguments) {
  PRAVO_TRY(most, int64_argument(arguments, 3));
  std::string_view rest = arguments[0].text();
  const std::string& old = arguments[1].text();
  std::string out;
  for (int64_t done = 0; done != most; ++done) {
    size_t at = search_text(rest, old);
    // The empty string is found at the start and after each rune.
    if (old.empty() && done > 0) at = rest.empty() ? kNone : decode_utf8(rest, 0).length;
    if (at == kNone) break;
    out += rest.substr(0, at);
    out += arguments[2].text();
    if (out.size() > kMaxText) return too_large_text();
    rest.remove_prefix(at + old.size());
  }
  out += rest;
  return Data::string(std::move(out));
}

std::vector<Builtin> functions() {
  return {
      {"ByteAt", {kText, kInt}, kInt, byte_at},
      {"ByteSlice", {kText, kInt, kInt}, kBytes, byte_slice},
      {"Compare", {kString, kString}, kInt, compare},
      predicate("Contains", {kString, kString}, contains),
      predicate("ContainsAny", {kString, kString}, contains_any),
      {"Count", {kString, kString}, kInt, count},
      {"Fields", {kString}, kList, fields},
      predicate("HasPrefix", {kString, kString}, has_prefix),
      predicate("HasSuffix", {kString, kString}, has_suffix),
      {"Index", {kString, kString}, kInt, index},
      {"IndexAny", {kString, kString}, kInt, index_any},
      {"Join", {kList, kString}, kString, join},
      {"LastIndex", {kString, kString}, kInt, last_index},
      {"LastIndexAny", {kString, kString}, kInt, last_index_any},
      predicate("MaxRunes", {kString, kInt}, has_runes<false>),
      predicate("MinRunes", {kString, kInt}, has_runes<true>),
      {"Repeat", {kString, kInt}, kString, repeat},
      {"Replace", {kString, kString, kString, kInt}, kString, replace},
      {"Runes", {kString}, kList, runes},
      {"SliceRunes", {kString, kInt, kInt}, kString, slice_runes},
      {"Split", {kString, kString}, kList, split<false>},
      {"SplitAfter", {kString, kString}, kList, split<true>},
      {"SplitAfterN", {kString, kString, kInt}, kList, split<true>},
      {"SplitN", {kString, kString, kInt}, kList, split<false>},
      {"ToCamel", {kString}, kString, change_case<to_lower, true>},
      {"ToLower", {kString}, kString, change_case<to_lower, false>},
      {"ToTitle", {kString}, kString, change_case<to_title, true>},
      {"ToUpper", {kString}, kString, change_case<to_upper, false>},
      {"Trim", {kString, kString}, kString, trim<true, true>},
      {"TrimLeft", {kString, kString}, kString, trim<true, false>},
      {"TrimPrefix", {kString, kString}, kString, trim_prefix},
      {"TrimRight", {kString, kString}, kString, trim<false, true>},
      {"TrimSpace", {kString}, kString, trim_space},
      {"TrimSuffix", {kString, kString}, kString, trim_suffix},
  };
}

}  // namespace
}  // namespace strings_package

LibraryPackage make_strings_package() { return {{}, strings_package::functions(), {}}; }

}  // namespace pravo::cue
