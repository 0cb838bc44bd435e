#include "tools/driver/editor/terraform/markdown.h"

namespace pravo::driver::editor::terraform {

namespace {

constexpr size_t kMaxLineLength = 60;
constexpr size_t kMaxTypeLines = 25;

// Types share their parts, so the text of one can be far larger than its source.
bool is_printable(const Type& type) {
  constexpr uint32_t kMaxWeight = 100'000;
  return type.node() == nullptr || type.node()->weight <= kMaxWeight;
}

}  // namespace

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
