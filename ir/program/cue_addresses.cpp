#include "ir/program/cue_addresses.h"

#include <algorithm>
#include <charconv>

#include <fmt/format.h>

#include "ir/base/unicode.h"

namespace pravo {

namespace {

constexpr std::string_view kEscapedBytes = "\a\b\f\n\r\t\v\\\"";
constexpr std::string_view kEscapeLetters = "abfnrtv\\\"";
constexpr std::string_view kIndexDigits = "0123456789";
constexpr int32_t kLastShortEscape = 0xffff;
constexpr size_t kShortEscapeDigits = 4;
constexpr size_t kLongEscapeDigits = 8;

bool is_identifier_character(int32_t code) {
  return is_letter(code) || is_decimal_digit(code) || code == '_' || code == '$';
}

// A leading `_` would make the field a hidden one.
bool is_regular_identifier(std::string_view label) {
  if (label.empty() || label.front() == '_' || is_decimal_digit(decode_utf8(label, 0).value)) return false;
  for (size_t at = 0; at < label.size();) {
    const CodePoint next = decode_utf8(label, at);
    if (!is_identifier_character(next.value)) return false;
    at += next.length;
  }
  return true;
}

bool take_code_point_escape(std::string_view& rest, size_t digits, std::string& out) {
  constexpr int kHexadecimal = 16;
  constexpr uint32_t kLastCodePoint = 0x10ffff;
  constexpr uint32_t kFirstSurrogate = 0xd800;
  constexpr uint32_t kLastSurrogate = 0xdfff;
  if (rest.size() < digits) return false;
  uint32_t code = 0;
  if (std::from_chars(rest.data(), rest.data() + digits, code, kHexadecimal).ptr != rest.data() + digits) return false;
  if (code > kLastCodePoint || (code >= kFirstSurrogate && code <= kLastSurrogate)) return false;
  StrBuilder encoded;
  append_utf8(encoded, code);
  out += encoded.view();
  rest.remove_prefix(digits);
  return true;
}

// `rest` starts behind the backslash.
bool take_string_escape(std::string_view& rest, std::string& out) {
  if (rest.empty()) return false;
  const char letter = rest.front();
  rest.remove_prefix(1);
  if (letter == 'u') return take_code_point_escape(rest, kShortEscapeDigits, out);
  if (letter == 'U') return take_code_point_escape(rest, kLongEscapeDigits, out);
  const size_t known = kEscapeLetters.find(letter);
  if (known == std::string_view::npos && letter != '/') return false;
  out += letter == '/' ? letter : kEscapedBytes[known];
  return true;
}

bool take_byte(std::string_view& rest, char wanted) {
  if (!rest.starts_with(wanted)) return false;
  rest.remove_prefix(1);
  return true;
}

std::optional<std::string> take_typed_label(std::string_view& rest) {
  if (rest.starts_with('"')) return take_cue_string(rest);
  size_t length = 0;
  while (length < rest.size()) {
    const CodePoint next = decode_utf8(rest, length);
    if (!is_identifier_character(next.value) && next.value != '-' && next.value != '/' && next.value != ':') break;
    length += next.length;
  }
  if (length == 0) return std::nullopt;
  std::string label(rest.substr(0, length));
  rest.remove_prefix(length);
  return label;
}

bool take_label_step(std::string_view& rest, std::string& path) {
  const std::optional<std::string> label = take_typed_label(rest);
  if (label) append_cue_label(path, *label);
  return label.has_value();
}

// `rest` starts behind the opening bracket.
bool take_bracket_step(std::string_view& rest, std::string& path) {
  const size_t digits = rest.find_first_not_of(kIndexDigits);
  if (digits == std::string_view::npos || rest.starts_with('-')) return false;
  if (rest[digits] != ']') return take_label_step(rest, path) && take_byte(rest, ']');
  uint64_t index = 0;
  if (std::from_chars(rest.data(), rest.data() + digits, index).ec != std::errc()) return false;
  append_cue_index(path, index);
  rest.remove_prefix(digits + 1);
  return true;
}

// Where `@TYPE` starts. An `@` within a label has a quote behind it.
size_t superseded_suffix_start(std::string_view address) {
  const size_t quote = address.rfind('"');
  return address.find('@', quote == std::string_view::npos ? 0 : quote);
}

struct CuePattern {
  std::string_view before;
  bool is_index = false;
  std::string_view after;
};

std::optional<CuePattern> split_pattern(std::string_view name) {
  for (std::string_view rest = name; !rest.empty();) {
    if (rest.starts_with("[*") || rest.starts_with("[#"))
      return CuePattern{name.substr(0, name.size() - rest.size()), rest[1] == '#', rest.substr(rest.find(']') + 1)};
    if (!rest.starts_with('"'))
      rest.remove_prefix(1);
    else if (!take_cue_string(rest))
      break;
  }
  return std::nullopt;
}

// Removes all up to the end of the step that stands for the placeholder, and returns its key.
std::optional<std::string> take_key(const CuePattern& pattern, std::string_view& rest) {
  if (!rest.starts_with(pattern.before)) return std::nullopt;
  rest.remove_prefix(pattern.before.size());
  if (!pattern.is_index) return pattern.before.empty() || take_byte(rest, '.') ? take_typed_label(rest) : std::nullopt;
  if (!take_byte(rest, '[')) return std::nullopt;
  const std::string_view digits = rest.substr(0, rest.find_first_not_of(kIndexDigits));
  rest.remove_prefix(digits.size());
  return take_byte(rest, ']') ? std::optional(std::string(digits)) : std::nullopt;
}

class CueAddresses : public AddressSyntax {
 public:
  std::string resource(ResourceMode /*mode*/, std::string_view /*type*/, std::string_view name) const override {
    return std::string(name);
  }
  std::string named(NameKind /*kind*/, std::string_view name) const override { return std::string(name); }
  std::optional<InstanceAddress> parse_instance(std::string_view text) const override {
    const size_t suffix = std::min(superseded_suffix_start(text), text.size());
    std::optional<std::string> path = normalize_cue_path(text.substr(0, suffix));
    if (!path || text.ends_with('@')) return std::nullopt;
    return InstanceAddress{{root(), ResourceMode::Managed, {}, path->append(text.substr(suffix))}, {}};
  }
  std::optional<ModulePath> parse_module(std::string_view text) const override {
    return text.empty() ? std::optional(*root()) : std::nullopt;
  }
};

}  // namespace

const AddressSyntax& cue_addresses() {
  static const CueAddresses kSyntax;
  return kSyntax;
}

void append_cue_string(std::string& out, std::string_view text) {
  out += '"';
  for (size_t at = 0; at < text.size();) {
    const char byte = text[at];
    if (byte >= ' ' && byte <= '~' && byte != '"' && byte != '\\') {
      out += byte;
      ++at;
      continue;
    }
    const CodePoint next = decode_utf8(text, at);
    if (const size_t known = kEscapedBytes.find(byte); known != std::string_view::npos)
      out.append(1, '\\').append(1, kEscapeLetters[known]);
    else if (next.length > 1 && is_print(next.value))
      out += text.substr(at, next.length);
    else if (next.value <= kLastShortEscape)
      out += fmt::format("\\u{:04x}", next.value);
    else
      out += fmt::format("\\U{:08x}", next.value);
    at += next.length;
  }
  out += '"';
}

std::optional<std::string> take_cue_string(std::string_view& rest) {
  if (!take_byte(rest, '"')) return std::nullopt;
  std::string text;
  while (true) {
    const auto is_special = [](char byte) { return byte == '"' || byte == '\\' || byte == '\n'; };
    const auto plain = static_cast<size_t>(std::ranges::find_if(rest, is_special) - rest.begin());
    text += rest.substr(0, plain);
    rest.remove_prefix(plain);
    if (take_byte(rest, '"')) return text;
    if (!take_byte(rest, '\\') || !take_string_escape(rest, text)) return std::nullopt;
  }
}

void append_cue_label(std::string& path, std::string_view label) {
  if (!path.empty()) path += '.';
  const std::string normal = normalize_nfc(label);
  if (is_regular_identifier(normal))
    path += normal;
  else
    append_cue_string(path, normal);
}

void append_cue_index(std::string& path, uint64_t index) { path += fmt::format("[{}]", index); }

std::optional<std::string> normalize_cue_path(std::string_view text) {
  if (!is_valid_utf8(text)) return std::nullopt;
  const std::string normal = normalize_nfc(text);
  std::string_view rest = normal;
  std::string path;
  bool good = take_label_step(rest, path);
  while (good && !rest.empty())
    good = take_byte(rest, '[') ? take_bracket_step(rest, path) : take_byte(rest, '.') && take_label_step(rest, path);
  return good ? std::optional(std::move(path)) : std::nullopt;
}

bool cue_path_contains(std::string_view prefix, std::string_view address) {
  if (!address.starts_with(prefix)) return false;
  return address.size() == prefix.size() || std::string_view(".[@").find(address[prefix.size()]) != std::string::npos;
}

std::strong_ordering compare_cue_paths(std::string_view left, std::string_view right) {
  const auto common = static_cast<size_t>(std::ranges::mismatch(left, right).in1 - left.begin());
  const size_t before = left.substr(0, common).find_last_not_of(kIndexDigits);
  if (before != std::string_view::npos && left[before] == '[') {
    const auto end_of_digits = [&](std::string_view path) {
      return std::min(path.find_first_not_of(kIndexDigits, common), path.size());
    };
    if (const auto order = end_of_digits(left) <=> end_of_digits(right); std::is_neq(order)) return order;
  }
  return left.substr(common).compare(right.substr(common)) <=> 0;
}

void append_cue_placeholder(std::string& path, bool is_index, unsigned earlier) {
  path += fmt::format("[{}{}]", is_index ? '#' : '*', earlier == 0 ? "" : std::to_string(earlier + 1));
}

bool is_cue_pattern(std::string_view name) { return split_pattern(name).has_value(); }

std::string fill_cue_pattern(std::string_view pattern, std::string_view key) {
  const CuePattern parts = split_pattern(pattern).value_or(CuePattern());
  std::string path(parts.before);
  if (parts.is_index)
    path += fmt::format("[{}]", key);
  else
    append_cue_label(path, key);
  return path.append(parts.after);
}

std::optional<std::string> match_cue_pattern(std::string_view pattern, std::string_view path) {
  const std::optional<CuePattern> parts = split_pattern(pattern);
  std::optional<std::string> key = parts ? take_key(*parts, path) : std::nullopt;
  return key && path == parts->after ? key : std::nullopt;
}

bool share_cue_placeholder(std::string_view left, std::string_view right) {
  const std::optional<CuePattern> parts = split_pattern(left);
  return parts && right.starts_with(left.substr(0, left.size() - parts->after.size()));
}

bool selects_in_cue_pattern(std::string_view prefix, std::string_view pattern) {
  const std::optional<CuePattern> parts = split_pattern(pattern);
  return parts && take_key(*parts, prefix) && (prefix.empty() || cue_path_contains(prefix, parts->after));
}

std::string superseded_address(std::string_view path, std::string_view type, unsigned ordinal) {
  return ordinal == 1 ? fmt::format("{}@{}", path, type) : fmt::format("{}@{}@{}", path, type, ordinal);
}

std::string_view superseded_path(std::string_view address) {
  const size_t suffix = superseded_suffix_start(address);
  return suffix == std::string_view::npos ? std::string_view() : address.substr(0, suffix);
}

}  // namespace pravo
