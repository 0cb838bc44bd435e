#include "frontend/terraform/edit/layout.h"

#include <algorithm>
#include <optional>
#include <string>

#include <fmt/format.h>

#include "frontend/hcl/format_tokens.h"
#include "ir/base/text_encoding.h"

namespace pravo::edit {

namespace {

// The start of the line that has `offset`, after the byte order mark.
size_t start_of_line(std::string_view text, size_t offset) {
  return std::max(text.substr(0, offset).rfind('\n') + 1, text.size() - without_byte_order_mark(text).size());
}

size_t start_of_next_line(std::string_view text, size_t offset) {
  return std::min(text.find('\n', offset), text.size() - 1) + 1;
}

std::string_view visible_between(std::string_view text, size_t begin, size_t end) {
  constexpr std::string_view kWhiteSpace = " \t\r\n";
  text = text.substr(begin, end - begin);
  text.remove_prefix(std::min(text.find_first_not_of(kWhiteSpace), text.size()));
  return text.substr(0, text.find_last_not_of(kWhiteSpace) + 1);
}

// The white space before `range`, or nothing if it is not the first thing on its line.
std::optional<std::string_view> indentation_of(const SourceManager& sources, SourceRange range) {
  const std::string_view text = sources.text(range.file);
  const size_t begin = start_of_line(text, range.begin);
  if (!visible_between(text, begin, range.begin).empty()) return std::nullopt;
  return text.substr(begin, range.begin - begin);
}

// Each line of `code` after a line break.
std::string indented_lines(std::string_view code, std::string_view indentation) {
  std::string out;
  for (const char c : fmt::format("\n{}", code)) {
    out += c;
    if (c == '\n') out += indentation;
  }
  return out;
}

}  // namespace

bool has_comment(std::string_view code) {
  if (code.find_first_of("#/") == std::string_view::npos) return false;
  const std::string text = std::string(code) + '\n';
  const std::vector<hcl::FormatToken> tokens = hcl::format_tokens(text);
  return std::any_of(tokens.begin(), tokens.end(), [](const hcl::FormatToken& token) {
    return token.trivia == hcl::Trivia::LineComment || token.trivia == hcl::Trivia::BlockComment;
  });
}

SourceRange removal_range(const SourceManager& sources, SourceRange item) {
  const std::string_view text = sources.text(item.file);
  auto range = [&](size_t begin, size_t end) {
    return SourceRange{item.file, static_cast<uint32_t>(begin), static_cast<uint32_t>(end)};
  };
  const size_t begin = start_of_line(text, item.begin);
  const size_t end = start_of_next_line(text, item.end);
  if (!visible_between(text, item.end, end).empty()) return range(item.begin, text.find_first_not_of(" \t", item.end));
  if (!indentation_of(sources, item)) return range(text.find_last_not_of(" \t", item.begin - 1) + 1, item.end);

  const bool is_first = begin == start_of_line(text, 0);
  const size_t previous = is_first ? begin : start_of_line(text, begin - 1);
  const size_t next_end = start_of_next_line(text, end);
  const std::string_view above = visible_between(text, previous, begin);
  const std::string_view below = visible_between(text, end, next_end);
  if (below.empty() && end < text.size() && (above.empty() || above.ends_with('{'))) return range(begin, next_end);
  if (above.empty() && (below.empty() || below.starts_with('}'))) return range(previous, end);
  return range(begin, end);
}

SourceRange end_of_item(const SourceManager& sources, SourceRange item) {
  const std::string_view text = sources.text(item.file);
  size_t at = item.end;
  while (true) {
    at = std::min(text.find_first_not_of(" \t", at), text.size());
    if (!text.substr(at).starts_with("/*")) break;
    at = text.find("*/", at + 2) + 2;
  }
  at = std::min(text.find('\n', at), text.size());
  const auto end = static_cast<uint32_t>(text[at - 1] == '\r' ? at - 1 : at);
  return {item.file, end, end};
}

std::vector<FixEdit> insert_argument(const SourceManager& sources, const hcl::SyntaxTree& tree, hcl::NodeId block,
                                     hcl::NodeId after, std::string_view code) {
  const std::string_view text = sources.text(tree.file);
  const SourceRange previous = tree.range(after);
  const SourceRange end = end_of_item(sources, previous);
  const uint32_t brace = tree.range(block).end - 1;
  if (end.end < brace) return {{end, indented_lines(code, indentation_of(sources, previous).value_or("  ")), ""}};
  auto spaces_before = [&](uint32_t at) {
    return SourceRange{tree.file, static_cast<uint32_t>(text.find_last_not_of(" \t", at - 1) + 1), at};
  };
  return {{spaces_before(previous.begin), "\n  ", ""}, {spaces_before(brace), indented_lines(code, "  ") + "\n", ""}};
}

FixEdit insert_object_item(const SourceManager& sources, const hcl::SyntaxTree& tree, hcl::NodeId object,
                           std::string_view code) {
  const SourceRange last = tree.range(tree.child(object, tree.child_count(object) - 1));
  const SourceRange end = end_of_item(sources, last);
  if (const auto indentation = indentation_of(sources, last); indentation && end.end < tree.range(object).end)
    return {end, indented_lines(code, *indentation), ""};
  return {{tree.file, last.end, last.end}, fmt::format(", {}", code), ""};
}

std::string_view line_ending(std::string_view text) {
  return text.substr(0, text.find('\n')).ends_with('\r') ? "\r\n" : "\n";
}

}  // namespace pravo::edit
