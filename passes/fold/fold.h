// fold: evaluates what is constant, with the evaluators of the runtime, and reports where that certainly fails: an
// index out of range of a literal, a missing key, text that is no number. Only where evaluation is certain: not in an
// arm, a `for`, try or can, not in an expansion or in a module that may have no instance, nor below a default of a
// variable. Files of the configuration are read only where the caller hands over a host that may; no clock is.
#pragma once

#include "ir/diagnostics/diagnostics.h"
#include "ir/eval/eval_host.h"
#include "ir/program/program.h"
#include "passes/analysis/module_index.h"

namespace pravo::passes {

inline constexpr uint64_t kLoopSteps = 200'000;

// Faults at places where `diags` holds an error already are not repeated. `files` answers for functions that read files
// and templates; null: nothing is known of them. It is used by the calling thread alone. In loops `loop_steps`
// instructions are evaluated for each body; what is beyond is unknown. `runs_next`: as in CheckOptions.
void report_certain_failures(const Program& program, const ModuleIndex& modules, Diagnostics& diags,
                             EvalHost* files = nullptr, uint64_t loop_steps = kLoopSteps, bool runs_next = false);

}  // namespace pravo::passes
