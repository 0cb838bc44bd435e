#include "tools/driver/compile/markdown_text.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/base/trim.h"

namespace pravo::driver {

namespace {

// More backticks than any run of them in the text.
std::string fence(std::string_view text, size_t shortest) {
  std::string result(shortest, '`');
  while (text.find(result) != std::string_view::npos) result += result;
  return result;
}

}  // namespace

std::string plain_text(std::string_view text) {
  std::string result;
  for (const char c : trim(text)) {
    if (std::string_view("\\`*_[]<>#|~&").find(c) != std::string_view::npos) result += '\\';
    result += c;
  }
  return result;
}

std::string code_span(std::string_view text) {
  std::string line(text);
  std::replace_if(
      line.begin(), line.end(), [](char c) { return c == '\n' || c == '\r'; }, ' ');
  const std::string quote = fence(line, 1);
  return fmt::format("{0}{1}{2}{1}{0}", quote, quote.size() > 1 ? " " : "", line);
}

std::string code_block(std::string_view text, std::string_view language) {
  return fmt::format("{0}{1}\n{2}\n{0}", fence(text, 3), language, text);
}

}  // namespace pravo::driver
