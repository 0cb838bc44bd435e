#include "runtime/show/visible.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/unicode.h"

namespace pravo::runtime {

namespace {

// Marks that change the direction of what follows them: text could read as something that it is not.
bool turns_text(int32_t c) {
  return c == 0x061C || c == 0x200E || c == 0x200F || (c >= 0x202A && c <= 0x202E) || (c >= 0x2066 && c <= 0x2069);
}

}  // namespace

std::string visible(std::string_view text) {
  if (std::ranges::all_of(text, [](char c) { return c >= 0x20 && c < 0x7F; })) return std::string(text);
  std::string out;
  out.reserve(text.size());
  for (size_t i = 0; i < text.size();) {
    auto byte = static_cast<unsigned char>(text[i]);
    if (byte >= 0x20 && byte < 0x7F) {
      out += text[i++];
      continue;
    }
    if (byte == '\n' || byte == '\t') {
      out += text[i++];
      continue;
    }
    if (byte < 0x20) {
      out += "\xE2\x90";  // U+2400 "symbol for NUL" and the following: one picture a control character
      out += static_cast<char>(0x80 + byte);
      ++i;
      continue;
    }
    if (byte == 0x7F) {
      out += "\xE2\x90\xA1";
      ++i;
      continue;
    }
    CodePoint c = decode_utf8(text, i);
    if (c.length == 1) {
      out += "\xEF\xBF\xBD";
    } else if ((c.value >= 0x80 && c.value < 0xA0) || turns_text(c.value)) {
      out += fmt::format("\\u{:04x}", static_cast<unsigned>(c.value));
    } else {
      out += text.substr(i, c.length);
    }
    i += c.length;
  }
  return out;
}

}  // namespace pravo::runtime
