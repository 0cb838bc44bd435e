// Which kind of error it is when an instruction fails.
#pragma once

#include "ir/diagnostics/diagnostics.h"
#include "ir/program/program.h"
#include "ir/value/result.h"

namespace pravo {

DiagnosticCause failure_cause(const Program& program, const Inst& inst, const EvalError& error);

}  // namespace pravo
