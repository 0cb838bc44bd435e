#include "runtime/plan/stored_numbers.h"

#include <optional>

#include "ir/value/with_elements.h"

namespace pravo::runtime {

namespace {

// Both return nothing where nothing changes, which is nearly always.

std::optional<Number> stored_number(const Number& number) {
  if ((number.is_small() && number.precision() >= Number::kIntPrecision) || !number.is_integer()) return std::nullopt;
  if (const std::optional<int64_t> exact = number.to_int64()) return Number::from_int(*exact);
  return Number::parse(number.to_string());
}

std::optional<Value> stored_value(const Value& value, bool keeps_negative_zero) {
  if (value.kind() == ValueKind::Number) {
    if (keeps_negative_zero && value.as_number().sign() == 0 && value.as_number().signbit()) return std::nullopt;
    const std::optional<Number> number = stored_number(value.as_number());
    return number ? std::optional(Value::number(*number).with_marks(value.deep_marks())) : std::nullopt;
  }
  if (!value.is_compound()) return std::nullopt;
  std::vector<Value> elements;
  for (size_t i = 0; i < value.length(); ++i) {
    std::optional<Value> element = stored_value(value.elements()[i], keeps_negative_zero);
    if (!element) continue;
    if (elements.empty()) elements.assign(value.elements().begin(), value.elements().end());
    elements[i] = std::move(*element);
  }
  return elements.empty() ? std::nullopt : std::optional(with_elements(value, std::move(elements)));
}

}  // namespace

Value with_stored_numbers(const Value& value, bool keeps_negative_zero) {
  return stored_value(value, keeps_negative_zero).value_or(value);
}

}  // namespace pravo::runtime
