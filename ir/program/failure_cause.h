// Which kind of error it is when an instruction fails.
#pragma once

#include "ir/diagnostics/diagnostics.h"
#include "ir/program/program.h"
#include "ir/value/result.h"

namespace pravo {

inline DiagnosticCause failure_cause(const Inst& inst, const EvalError& error) {
  if (inst.kind != OpKind::Call && inst.kind != OpKind::ProviderCall) return DiagnosticCause::Unspecified;
  return error.argument >= 0 ? DiagnosticCause::FunctionArgument : DiagnosticCause::FunctionCall;
}

}  // namespace pravo
