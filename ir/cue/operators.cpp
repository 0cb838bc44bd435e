#include "ir/cue/operators.h"

#include <algorithm>
#include <iterator>

#include "ir/base/sizes.h"
#include "ir/base/unicode.h"
#include "ir/cue/encode.h"
#include "ir/cue/regex.h"
#include "ir/value/limits.h"

namespace pravo::cue {

namespace {

// In the order of Operator.
constexpr std::string_view kOperatorTexts[] = {
    "+", "-", "*", "/", "&&", "||", "!", "==", "!=", "<", "<=", ">", ">=", "=~", "!~"};

std::string operand_text(const Data& operand) {
  return quoted_value(operand) + " (" + kinds_text(operand.kind()) + ")";
}

std::unique_ptr<EvalError> invalid_operands(Operator op, const Data& left, const Data& right) {
  std::string message = "invalid operands " + operand_text(left) + " and " + operand_text(right) + " to `" +
                        std::string(operator_text(op)) + "`";
  if (op == Operator::Add && left.is(kList) && right.is(kList)) message += "; use `list.Concat`";
  if (op == Operator::Multiply && (left.kind() | right.kind()) == (kList | kInt)) message += "; use `list.Repeat`";
  return fail(EvalErrorKind::Type, std::move(message));
}

Result<Data> apply_arithmetic(Operator op, const Decimal& left, const Decimal& right, Kinds kind) {
  if (op == Operator::Divide && right.sign() == 0) return fail(EvalErrorKind::Value, "division by zero", 1);
  std::optional<Decimal> result = op == Operator::Add        ? left.plus(right)
                                  : op == Operator::Subtract ? left.minus(right)
                                  : op == Operator::Multiply ? left.times(right)
                                                             : left.divided_by(right);
  if (!result) return number_out_of_range();
  return kind == kInt ? Data::integer(std::move(*result)) : Data::floating(std::move(*result));
}

Data text_of_kind(Kinds kind, std::string text) {
  return kind == kString ? Data::string(std::move(text)) : Data::bytes(std::move(text));
}

Result<Data> repeat_text(const Data& text, const Decimal& count) {
  if (count.sign() < 0) return fail(EvalErrorKind::Value, "cannot repeat a text a negative number of times");
  if (text.text().empty()) return text;
  const auto times = to_size(count.to_int64().value_or(INT64_MAX));
  if (times > kMaxText / text.text().size()) return too_large_text();
  const size_t size = times * text.text().size();
  std::string out = text.text().substr(0, size);
  out.reserve(size);
  while (out.size() < size) out.append(out, 0, size - out.size());
  return text_of_kind(text.kind(), std::move(out));
}

int order_of(const Data& left, const Data& right) {
  return left.is(kNumber) ? left.number().compare(right.number()) : left.text().compare(right.text());
}

}  // namespace

std::string_view operator_text(Operator op) { return kOperatorTexts[static_cast<size_t>(op)]; }

std::optional<Operator> find_operator(std::string_view text) {
  const auto* found = std::find(std::begin(kOperatorTexts), std::end(kOperatorTexts), text);
  if (found == std::end(kOperatorTexts)) return std::nullopt;
  return static_cast<Operator>(found - std::begin(kOperatorTexts));
}

std::unique_ptr<EvalError> number_out_of_range() {
  return fail(EvalErrorKind::Limit,
              "the number is out of range: its exponent exceeds " + std::to_string(Decimal::kMaxExponent));
}

std::string to_valid_utf8(std::string_view bytes) {
  if (is_valid_utf8(bytes)) return std::string(bytes);
  std::string out;
  bool replaced = false;
  for (size_t at = 0; at < bytes.size();) {
    const CodePoint point = decode_utf8(bytes, at);
    const bool malformed = point.length == 1 && point.value == 0xFFFD;
    if (!malformed)
      out += bytes.substr(at, point.length);
    else if (!replaced)
      out += "\xEF\xBF\xBD";
    replaced = malformed;
    at += point.length;
  }
  return out;
}

Result<Data> apply_unary(Operator op, const Data& operand) {
  if (op == Operator::Not && operand.is(kBool)) return Data::boolean(!operand.as_bool());
  if (op == Operator::Add && operand.is(kNumber)) return operand;
  if (op == Operator::Subtract && operand.is(kInt)) return Data::integer(operand.number().negated());
  if (op == Operator::Subtract && operand.is(kFloat)) return Data::floating(operand.number().negated());
  return fail(EvalErrorKind::Type,
              "invalid operand " + operand_text(operand) + " to `" + std::string(operator_text(op)) + "`");
}

Kinds binary_result_kinds(Operator op, Kinds left, Kinds right) {
  const Kinds both = left & right;
  const bool numbers = (left & kNumber) != 0 && (right & kNumber) != 0;
  const auto when = [](bool condition, Kinds kinds) { return condition ? kinds : Kinds{0}; };
  const Kinds arithmetic = when(numbers, (both & kInt) | ((left | right) & kFloat));
  switch (op) {
    case Operator::Add:
      return arithmetic | (both & kText);
    case Operator::Subtract:
      return arithmetic;
    case Operator::Multiply:
      return arithmetic | when((right & kInt) != 0, left & kText) | when((left & kInt) != 0, right & kText);
    case Operator::Divide:
      return when(numbers, kFloat);
    case Operator::And:
    case Operator::Or:
      return both & kBool;
    case Operator::Not:
      return 0;
    case Operator::Equal:
    case Operator::NotEqual:
      return when(left != 0 && right != 0, kBool);
    case Operator::Match:
    case Operator::NotMatch:
      return when((left & kString) != 0 && (right & kText) != 0, kBool);
    default:
      return when(numbers || (both & kText) != 0, kBool);
  }
}

Result<Data> apply_binary(Operator op, const Data& left, const Data& right) {
  const Kinds kind = binary_result_kinds(op, left.kind(), right.kind());
  if (kind == 0) return invalid_operands(op, left, right);
  if ((kind & kNumber) != 0) return apply_arithmetic(op, left.number(), right.number(), kind);
  switch (op) {
    case Operator::Add:
      if (left.text().size() + right.text().size() > kMaxText) return too_large_text();
      return text_of_kind(kind, left.text() + right.text());
    case Operator::Multiply:
      return left.is(kText) ? repeat_text(left, right.number()) : repeat_text(right, left.number());
    case Operator::And:
      return Data::boolean(left.as_bool() && right.as_bool());
    case Operator::Or:
      return Data::boolean(left.as_bool() || right.as_bool());
    case Operator::Equal:
      return Data::boolean(equal(left, right));
    case Operator::NotEqual:
      return Data::boolean(!equal(left, right));
    case Operator::Less:
      return Data::boolean(order_of(left, right) < 0);
    case Operator::LessEqual:
      return Data::boolean(order_of(left, right) <= 0);
    case Operator::Greater:
      return Data::boolean(order_of(left, right) > 0);
    case Operator::GreaterEqual:
      return Data::boolean(order_of(left, right) >= 0);
    default: {
      PRAVO_TRY(regex, Regex::compile(right.text()));
      return Data::boolean(regex.matches(left.text()) == (op == Operator::Match));
    }
  }
}

Result<Data> interpolate(Kinds kind, std::span<const Data> parts) {
  std::string out;
  for (const Data& part : parts) {
    if (part.is(kBytes) && kind == kString)
      out += to_valid_utf8(part.text());
    else if (part.is(kText))
      out += part.text();
    else if (part.is(kNumber | kBool))
      out += to_json(part);
    else
      return fail(EvalErrorKind::Type,
                  "cannot interpolate " + operand_text(part) + ": a bool, number, string or bytes is required",
                  static_cast<int>(&part - parts.data()));
    if (out.size() > kMaxText) return too_large_text();
  }
  return text_of_kind(kind, std::move(out));
}

}  // namespace pravo::cue
