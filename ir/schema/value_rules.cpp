// Applies and describes the rules of index_values.h. The tests of a form accept more than any provider does.
#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <llvm/ADT/StringExtras.h>
#include <llvm/ADT/StringRef.h>

#include "ir/schema/index_values.h"
#include "ir/value/json_reader.h"

namespace pravo {

namespace {

bool may_be_arn(std::string_view text) {
  constexpr int kSeparators = 5;
  return text.starts_with("arn:") && std::ranges::count(text, ':') >= kSeparators;
}

bool is_decimal_up_to(llvm::StringRef text, unsigned most) {
  unsigned number = 0;
  return !text.getAsInteger(10, number) && number <= most;
}

bool may_be_cidr_range(llvm::StringRef text) {
  const auto [address, length] = text.split('/');
  if (address.contains(':')) return is_decimal_up_to(length, 128);
  return is_decimal_up_to(length, 32) && address.count('.') == 3 &&
         llvm::all_of(llvm::split(address, '.'), [](llvm::StringRef part) { return is_decimal_up_to(part, 255); });
}

bool is_json_text(std::string_view text) {
  JsonReader reader(text);
  return reader.skip_value() && reader.peek() == JsonReader::Token::End;
}

bool may_have_form(TextForm form, std::string_view text) {
  switch (form) {
    case TextForm::Arn:
      return may_be_arn(text);
    case TextForm::Cidr:
      return may_be_cidr_range(text);
    case TextForm::Json:
      return is_json_text(text);
    case TextForm::None:
      break;
  }
  return false;
}

ValueVerdict judge_text(const ValueRule& rule, std::string_view text) {
  const auto is_meant = [&](llvm::StringRef member) {
    return rule.ignores_case ? member.equals_insensitive(text) : member == llvm::StringRef(text);
  };
  if (text.empty() ? rule.accepts_empty : std::ranges::any_of(rule.members, is_meant)) return ValueVerdict::Accepted;
  // Unicode has further letters that differ only in case.
  const bool may_fold = rule.ignores_case && !llvm::isASCII(llvm::StringRef(text));
  return rule.is_open || may_fold || may_have_form(rule.form, text) ? ValueVerdict::CannotTell : ValueVerdict::Rejected;
}

ValueVerdict judge_number(const ValueRule& rule, const Number& number) {
  const auto is_allowed = [&](double value) {
    return std::ranges::any_of(rule.ranges, [&](NumberRange one) { return one.least <= value && value <= one.most; });
  };
  if (is_allowed(number.to_double())) return ValueVerdict::Accepted;
  // For an integer argument, providers may cut off a fraction, and a huge number may overflow.
  const Number whole = number.truncate();
  return !whole.to_int64() || is_allowed(whole.to_double()) ? ValueVerdict::CannotTell : ValueVerdict::Rejected;
}

std::string number_range_text(NumberRange range) {
  if (std::isinf(range.least)) return fmt::format("at most {}", range.most);
  if (std::isinf(range.most)) return fmt::format("at least {}", range.least);
  return range.least == range.most ? fmt::format("{}", range.least)
                                   : fmt::format("from {} to {}", range.least, range.most);
}

}  // namespace

ValueVerdict judge_value(const ValueRule& rule, const Value& value) {
  if (!value.is_scalar()) return ValueVerdict::CannotTell;
  if (value.kind() == ValueKind::Bool)
    return rule.ranges.empty() ? judge_text(rule, value.as_bool() ? "true" : "false") : ValueVerdict::CannotTell;
  if (value.kind() == ValueKind::Number)
    return rule.ranges.empty() ? judge_text(rule, value.as_number().to_string())
                               : judge_number(rule, value.as_number());
  if (rule.ranges.empty()) return judge_text(rule, value.as_string());
  const std::optional<Number> number = Number::parse(value.as_string());
  return number ? judge_number(rule, *number) : ValueVerdict::CannotTell;
}

std::string describe_rule(const ValueRule& rule, size_t most_members) {
  std::vector<std::string> parts;
  if (rule.form != TextForm::None)
    parts.emplace_back(rule.form == TextForm::Arn ? "an ARN" : rule.form == TextForm::Cidr ? "a CIDR range" : "JSON");
  for (const std::string_view member : rule.members) parts.push_back(fmt::format("`{}`", member));
  for (const NumberRange range : rule.ranges) parts.push_back(number_range_text(range));
  // "One of 1 others" would be no shorter.
  if (parts.size() > most_members && parts.size() - most_members > 1) {
    const size_t others = parts.size() - most_members;
    parts.resize(most_members);
    parts.push_back(fmt::format("one of {} others", others));
  }
  if (rule.is_open) parts.emplace_back("a value of another form");
  std::string text;
  for (size_t i = 0; i < parts.size(); ++i) text += (i == 0 ? "" : i + 1 < parts.size() ? ", " : " or ") + parts[i];
  return rule.ignores_case ? text + ", in any letter case" : text;
}

}  // namespace pravo
