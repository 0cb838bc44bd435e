#include "tools/driver/editor/value_choices.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace pravo::driver::editor {

void ValueChoices::add(std::string literal) {
  if (!std::ranges::contains(literals, literal)) literals.push_back(std::move(literal));
}

ValueChoices choices_of_rule(const ValueRule& rule, std::string (*quote)(std::string_view)) {
  ValueChoices choices{{}, rule.is_for_elements};
  for (const std::string_view member : rule.members) choices.literals.push_back(quote(member));
  for (const NumberRange range : rule.ranges)
    if (range.least == range.most) choices.literals.push_back(fmt::format("{}", range.least));
  return choices;
}

std::string rule_markdown(const ValueRule& rule) {
  constexpr size_t kMostMembers = 40;
  return fmt::format("In release {}, {} must be {}.", rule.version, rule.is_for_elements ? "each element" : "the value",
                     describe_rule(rule, kMostMembers));
}

std::optional<QuotedText> quoted_text_at(std::string_view text, uint32_t offset) {
  std::optional<uint32_t> begin;
  auto at = static_cast<uint32_t>(text.substr(0, offset).rfind('\n') + 1);
  for (; at < text.size() && text[at] != '\n' && (begin || at < offset); ++at) {
    if (begin && text[at] == '\\') {
      ++at;
    } else if (text[at] == '"') {
      if (begin && at >= offset) return QuotedText{{*begin, at}, true};
      begin = begin ? std::nullopt : std::optional(at + 1);
    }
  }
  return begin ? std::optional(QuotedText{{*begin, offset}, false}) : std::nullopt;
}

std::vector<CompletionItem> choice_items(const ValueChoices& choices, const std::optional<QuotedText>& quoted) {
  std::vector<CompletionItem> items;
  for (const std::string& literal : choices.literals) {
    if (!quoted)
      items.push_back({literal, SymbolKind::Value});
    else if (literal.starts_with('"'))
      items.push_back({literal.substr(1, literal.size() - 2), SymbolKind::Value});
  }
  return items;
}

}  // namespace pravo::driver::editor
