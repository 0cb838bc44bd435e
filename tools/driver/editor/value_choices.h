// The values that an argument, a variable or a field allows, as completion and hover show them in both languages.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ir/schema/index_values.h"
#include "tools/driver/editor/queries.h"

namespace pravo::driver::editor {

struct ValueChoices {
  std::vector<std::string> literals;  // as source text, so a string has its quotes
  bool is_for_elements = false;

  void add(std::string literal);  // unless it is there already
};

// The members and the single numbers. `quote` writes a string in the language.
ValueChoices choices_of_rule(const ValueRule& rule, std::string (*quote)(std::string_view));
std::string rule_markdown(const ValueRule& rule);

// The string that has the cursor, by the quotes of its line.
struct QuotedText {
  Span content;  // of a string that is not closed, it ends at the cursor
  bool is_closed = false;
};
std::optional<QuotedText> quoted_text_at(std::string_view text, uint32_t offset);

// In a string, only the strings, without the quotes that are there.
std::vector<CompletionItem> choice_items(const ValueChoices& choices, const std::optional<QuotedText>& quoted);

}  // namespace pravo::driver::editor
