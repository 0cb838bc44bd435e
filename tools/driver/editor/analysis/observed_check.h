// Runs check_root(), and notes what the incremental check must know beside the findings.
#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <llvm/ADT/STLFunctionalExtras.h>

#include "tools/driver/check/check_root.h"

namespace pravo::driver::incremental {

inline bool is_advice(DiagnosticKind kind) { return kind.has(diag::kAdvice); }

struct ObservedCheck {
  std::unique_ptr<CheckedRoot> root;
  // The rest is empty for a specification. Ranges other than those of errors are the headers of blocks.
  std::vector<SourceRange> early_errors;  // of loading and lowering
  bool needs_full_check = false;          // there is an error whose locality is diag::kWholeRoot
  std::vector<SourceRange> marked;        // resources that may hold a sensitive or ephemeral value
  std::vector<SourceRange> origins;       // of secrets
  // The remote objects that resources name by constants. Empty after an early error.
  std::vector<std::pair<SourceRange, std::string>> claims;
};

// `adjust` (may be empty) can change the configuration between loading and lowering.
ObservedCheck observe_check(RootOptions options, llvm::function_ref<void(Compilation&)> adjust = {});

// An estimate of what a check costs.
size_t source_bytes(const Compilation& compilation);

}  // namespace pravo::driver::incremental
