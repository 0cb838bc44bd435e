#include "tools/driver/editor/terraform/markdown.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/base/trim.h"

namespace pravo::driver::editor::terraform {

namespace {

constexpr size_t kMaxLineLength = 60;
constexpr size_t kMaxTypeLines = 25;

// More backticks than any run of them in the text.
std::string fence(std::string_view text, size_t shortest) {
  std::string result(shortest, '`');
  while (text.find(result) != std::string_view::npos) result += result;
  return result;
}

// Types share their parts, so the text of one can be far larger than its source.
bool is_printable(const Type& type) {
  constexpr uint32_t kMaxWeight = 100'000;
  return type.node() == nullptr || type.node()->weight <= kMaxWeight;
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

std::string code_block(std::string_view text) { return fmt::format("{0}terraform\n{1}\n{0}", fence(text, 3), text); }

void add_paragraph(std::string& markdown, std::string_view paragraph) {
  if (!markdown.empty() && !paragraph.empty()) markdown += "\n\n";
  markdown += paragraph;
}

std::string short_type(const Type& type) {
  if (!is_printable(type)) return type.friendly_name();
  std::string text = type.to_string();
  return text.size() <= kMaxLineLength ? text : type.friendly_name();
}

std::string long_type(const Type& type) {
  if (!is_printable(type)) return type.friendly_name();
  std::string text = type.to_string();
  if (text.size() <= kMaxLineLength) return text;
  text = type.to_console_string();
  size_t end = 0;
  for (size_t line = 0; line < kMaxTypeLines && end != std::string::npos; ++line) end = text.find('\n', end + 1);
  return end == std::string::npos ? text : text.substr(0, end) + "\n    ...";
}

}  // namespace pravo::driver::editor::terraform
