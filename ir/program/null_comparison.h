// `x == null` and `x != null` in OpenTofu's dialect, where the result has the marks of `x` but not those of its parts.
#pragma once

#include <cstdint>
#include <optional>

#include "ir/base/operator_kinds.h"
#include "ir/program/program.h"

namespace pravo {

// The position of `x` among the operands, if `id` is such a comparison. The null must be a literal, so that the mark
// analysis and the interpreter agree.
inline std::optional<uint32_t> shallow_null_operand(const Program& program, const ModuleBody& body, InstId id) {
  const Inst& inst = body.inst(id);
  if (program.dialect != Dialect::OpenTofu || inst.kind != OpKind::Binary) return std::nullopt;
  const auto op = static_cast<BinaryOp>(inst.payload);
  if (op != BinaryOp::Equal && op != BinaryOp::NotEqual) return std::nullopt;
  for (const uint32_t n : {0U, 1U})
    if (const InstId other = body.operand(id, 1 - n);
        body.inst(other).kind == OpKind::Const && body.constant(other).is_null())
      return n;
  return std::nullopt;
}

}  // namespace pravo
