// What an expression at the prompt meant by an attribute or a key that does not exist. `check` says that of types; here
// the values are there, too.
#pragma once

#include <optional>

#include "ir/diagnostics/diagnostics.h"
#include "ir/program/program.h"

#include <llvm/ADT/STLFunctionalExtras.h>

namespace pravo::cli {

// Where the body's instructions from `first` on failed with `diagnostic` since an object or a map lacks a part: moves
// the diagnostic to where the part is named, and adds what was probably meant, or what there is. No key of a marked
// value is told. `value_of` evaluates an instruction that is in no region.
void explain_missing_part(const Program& program, const ModuleBody& body, InstId first,
                          llvm::function_ref<std::optional<Value>(InstId)> value_of, Diagnostic& diagnostic);

}  // namespace pravo::cli
