// The operators of expressions, shared by the syntax tree, the IR and the evaluator.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace pravo {

enum class BinaryOp : uint8_t {
  Or,
  And,
  Equal,
  NotEqual,
  Less,
  Greater,
  LessEqual,
  GreaterEqual,
  Add,
  Subtract,
  Multiply,
  Divide,
  Modulo,
};
enum class UnaryOp : uint8_t { Negate, Not };

constexpr std::string_view operator_text(BinaryOp op) {
  constexpr auto kTexts =
      std::to_array<std::string_view>({"||", "&&", "==", "!=", "<", ">", "<=", ">=", "+", "-", "*", "/", "%"});
  static_assert(kTexts.size() == static_cast<size_t>(BinaryOp::Modulo) + 1);
  return kTexts.at(static_cast<size_t>(op));
}
constexpr std::string_view operator_text(UnaryOp op) { return op == UnaryOp::Negate ? "-" : "!"; }

}  // namespace pravo
