// Everything that passes find out about a program, in order: where marks can flow and what takes them wrongly, values
// that certainly cannot be computed, what is not used, and advice.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "ir/diagnostics/diagnostics.h"
#include "ir/eval/eval_host.h"
#include "ir/program/deprecation_scope.h"
#include "ir/program/program.h"
#include "ir/program/refactoring.h"
#include "ir/schema/schema.h"
#include "passes/fold/conditions.h"
#include "passes/leaks/prove.h"
#include "passes/marks/mark_propagate.h"

namespace pravo::passes {

struct StoredSecrets;

struct CheckOptions {
  SchemaSource* schemas = nullptr;  // of providers that are not built in; null: nothing is known of them
  bool made_blocks = true;          // as in MarkFacts
  bool runs_next = false;           // the values are all computed anyway, and decide what is not certain
  bool leaks = true;                // false: marks are inferred, but no place is checked
  EvalHost* files = nullptr;        // reads files that functions name; null: what is in them is not known
  // Without a scope none is reported; with `None`, those of providers are.
  std::optional<DeprecationScope> deprecations{};
  bool stored_secrets = false;            // report secret-in-state
  bool encrypts_state = false;            // that is then a note, and secret-stays-in-state is left out
  SchemaSource* exact_schemas = nullptr;  // for that: `schemas` without those that are only assumed
  EvalHost* decoded_files = nullptr;      // reads the files of `csvdecode` and `yamldecode`; null: they are not checked
  std::optional<Proof>* proof = nullptr;  // if not null, receives what becomes of each secret
  std::vector<OutsideRecipient> outside{};  // for that
  unsigned threads = 0;                     // 0: one for each processor
};

struct CheckFacts {
  MarkFacts marks;
  std::shared_ptr<const StoredSecrets> stored_secrets{};  // if they were searched, and there is one with a remedy
};

// Reports to `diags`. Errors that are there already mean that parts of the program are missing or wrong: marks are
// checked all the same, but what looks unused then may only have lost its users, so warnings are left out.
CheckFacts check(const Program& program, const SourceManager& sources, Diagnostics& diags,
                 const CheckOptions& options = {});

// Reports `moved` blocks that contradict each other.
void check_moves(const Program& program, const Refactorings& refactorings, Diagnostics& diags);

// The checks that need the values of root variables. `assigned` are checked for deprecation, and `values` against
// validations and preconditions.
void check_inputs(const Program& program, std::span<const NameId> assigned,
                  const std::optional<std::vector<GivenValue>>& values, Diagnostics& diags);

// The inferred marks of a value: "marks .a: eph", or empty when it is clean.
std::string describe_marks(const Program& program, const CheckFacts& facts, ModuleId module, InstId inst);

}  // namespace pravo::passes
