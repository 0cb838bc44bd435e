#include "runtime/plan/stored_numbers.h"

#include <optional>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "ir/value/with_elements.h"

namespace pravo::runtime {

namespace {

// Both return nothing where nothing changes, which is nearly always.

std::optional<Number> stored_number(const Number& number) {
  if ((number.is_small() && number.precision() >= Number::kIntPrecision) || !number.is_integer()) return std::nullopt;
  if (const std::optional<int64_t> exact = number.to_int64()) return Number::from_int(*exact);
  return Number::parse(number.to_string());
}

std::optional<Value> stored_value(const Value& value, llvm::function_ref<std::optional<Number>(const Number&)> store) {
  if (value.kind() == ValueKind::Number) {
    const std::optional<Number> number = store(value.as_number());
    return number ? std::optional(Value::number(*number).with_marks(value.deep_marks())) : std::nullopt;
  }
  if (!value.is_compound()) return std::nullopt;
  std::vector<Value> elements;
  for (size_t i = 0; i < value.length(); ++i) {
    std::optional<Value> element = stored_value(value.elements()[i], store);
    if (!element) continue;
    if (elements.empty()) elements.assign(value.elements().begin(), value.elements().end());
    elements[i] = std::move(*element);
  }
  return elements.empty() ? std::nullopt : std::optional(with_elements(value, std::move(elements)));
}

}  // namespace

Value with_stored_numbers(const Value& value, bool keeps_negative_zero) {
  const auto store = [&](const Number& number) {
    return keeps_negative_zero && number.sign() == 0 && number.signbit() ? std::nullopt : stored_number(number);
  };
  return stored_value(value, store).value_or(value);
}

Value with_planned_fractions(const Value& value) {
  const auto store = [](const Number& number) -> std::optional<Number> {
    if (number.is_integer()) return std::nullopt;
    const Number narrow = Number::from_double(number.to_double());
    return narrow.compare(number) == 0 ? std::optional(narrow) : std::nullopt;
  };
  return stored_value(value, store).value_or(value);
}

}  // namespace pravo::runtime
