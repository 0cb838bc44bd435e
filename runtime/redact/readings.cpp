#include "runtime/redact/readings.h"

#include <algorithm>
#include <optional>

#include "ir/base/encoding.h"
#include "ir/base/unicode.h"

namespace pravo::runtime {

namespace {

constexpr int kLayers = 2;

int base64_digit(char c) {
  if (c >= 'A' && c <= 'Z') return c - 'A';
  if (c >= 'a' && c <= 'z') return c - 'a' + 26;
  if (c >= '0' && c <= '9') return c - '0' + 52;
  if (c == '+' || c == '-') return 62;
  return c == '/' || c == '_' ? 63 : -1;
}

// The number that `count` hex digits from `at` are; nothing where there are less.
std::optional<uint32_t> hex_number(std::string_view text, size_t at, size_t count) {
  if (at + count > text.size()) return std::nullopt;
  uint32_t out = 0;
  for (size_t i = at; i < at + count; ++i) {
    const int digit = hex_digit(text[i]);
    if (digit < 0) return std::nullopt;
    out = out * 16 + static_cast<uint32_t>(digit);
  }
  return out;
}

void add(Reading& out, char c, Reading::Range range) {
  out.text += c;
  out.from.push_back(range);
}

// `\"`, `\n`, `\u0022`, `\x22`: strings of JSON, and of most languages.
Reading without_escapes(const Reading& in) {
  constexpr std::string_view kLetters = "nrtbfva0";
  constexpr std::string_view kMeant("\n\r\t\b\f\v\a\0", 8);
  const std::string_view text = in.text;
  Reading out;
  for (size_t i = 0; i < text.size();) {
    if (text[i] != '\\' || i + 1 == text.size()) {
      add(out, text[i], in.from[i]);
      ++i;
      continue;
    }
    const char c = text[i + 1];
    const size_t digits = c == 'u' ? 4 : c == 'U' ? 8 : c == 'x' ? 2 : 0;
    std::optional<uint32_t> code = digits == 0 ? std::nullopt : hex_number(text, i + 2, digits);
    size_t end = i + 2 + (code ? digits : 0);
    if (code && digits == 4 && *code >= 0xD800 && *code < 0xDC00 && text.substr(end, 2) == "\\u")
      if (std::optional<uint32_t> low = hex_number(text, end + 2, 4); low && *low >= 0xDC00 && *low < 0xE000) {
        code = 0x10000 + ((*code - 0xD800) << 10) + (*low - 0xDC00);
        end += 6;
      }
    const Reading::Range whole{in.from[i].begin, in.from[end - 1].end};
    const size_t known = kLetters.find(c);
    StrBuilder meant;
    if (code && digits > 2 && *code < 0x110000)
      append_utf8(meant, *code);
    else
      meant.append(code ? static_cast<char>(*code) : known == std::string_view::npos ? c : kMeant[known]);
    for (const char byte : meant.view()) add(out, byte, whole);
    i = end;
  }
  return out;
}

// `%22`, and `+` for a space.
Reading without_percents(const Reading& in) {
  const std::string_view text = in.text;
  Reading out;
  for (size_t i = 0; i < text.size();) {
    const std::optional<uint32_t> code = text[i] == '%' ? hex_number(text, i + 1, 2) : std::nullopt;
    const size_t end = i + (code ? 3 : 1);
    add(out,
        code             ? static_cast<char>(*code)
        : text[i] == '+' ? ' '
                         : text[i],
        {in.from[i].begin, in.from[end - 1].end});
    i = end;
  }
  return out;
}

// The digits of `bits` each in [first, last) as bytes. Line ends between them are left out.
Reading of_digits(const Reading& in, size_t first, size_t last, int bits) {
  Reading out;
  out.text.reserve(last - first);
  out.from.reserve(last - first);
  uint32_t held = 0;
  int count = 0;
  uint32_t begin = 0;
  for (size_t i = first; i < last; ++i) {
    const int digit = bits == 4 ? hex_digit(in.text[i]) : base64_digit(in.text[i]);
    if (digit < 0) continue;
    if (count == 0) begin = in.from[i].begin;
    held = held << bits | static_cast<uint32_t>(digit);
    count += bits;
    if (count < 8) continue;
    count -= 8;
    add(out, static_cast<char>(held >> count), {begin, in.from[i].end});
    held &= (1U << count) - 1;
    begin = in.from[i].begin;
  }
  return out;
}

// Whether it can be more than digits that were grouped the wrong way.
bool is_readable(std::string_view text) {
  auto odd = std::count_if(text.begin(), text.end(), [](unsigned char c) { return c < ' ' && c != '\n' && c != '\t'; });
  return odd * 10 < static_cast<ptrdiff_t>(text.size());
}

void read(const Reading& in, size_t shortest, int layers, llvm::function_ref<void(const Reading&)> visit) {
  visit(in);
  if (layers == 0) return;
  const std::string_view text = in.text;
  if (text.find('\\') != std::string_view::npos) read(without_escapes(in), shortest, layers - 1, visit);
  if (text.find_first_of("%+") != std::string_view::npos) read(without_percents(in), shortest, layers - 1, visit);
  for (int bits : {4, 6}) {
    auto is_digit = [&](char c) { return (bits == 4 ? hex_digit(c) : base64_digit(c)) >= 0; };
    const size_t least = shortest * 8 / static_cast<size_t>(bits);
    for (size_t at = 0; at < text.size();) {
      const size_t first = at;
      while (at < text.size() && (is_digit(text[at]) || (at > first && (text[at] == '\n' || text[at] == '\r')))) ++at;
      if (at == first) ++at;
      for (size_t skipped = 0; at - first >= least && skipped < static_cast<size_t>(bits == 4 ? 2 : 4); ++skipped) {
        const Reading decoded = of_digits(in, first + skipped, at, bits);
        read(decoded, shortest, is_readable(decoded.text) ? layers - 1 : 0, visit);
      }
    }
  }
}

}  // namespace

void for_each_reading(std::string_view text, size_t shortest, llvm::function_ref<void(const Reading&)> visit) {
  Reading whole;
  whole.text = text;
  whole.from.resize(text.size());
  for (uint32_t i = 0; i < text.size(); ++i) whole.from[i] = {i, i + 1};
  read(whole, shortest, kLayers, visit);
}

}  // namespace pravo::runtime
