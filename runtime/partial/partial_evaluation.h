// Runs the interpreter without providers or a state, to find what would fail a plan
// (docs/decisions/partial-evaluation.md).
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <unordered_set>
#include <vector>

#include "ir/program/refactoring.h"
#include "ir/schema/schema.h"
#include "runtime/interp/evaluated_instance.h"
#include "runtime/partial/partial_interpreter.h"

namespace pravo::runtime {

class PartialEvaluation {
 public:
  using Visitor = std::function<void(const EvaluatedInstance&)>;
  struct Outcome {
    Diagnostics failures;  // the errors of a plan, each with the address of its instance or module
    Diagnostics mistakes;  // that a plan accepts
    Diagnostics quirks;    // that a plan warns of
    bool complete = true;  // false: the budget was used up
  };

  // `schemas` must be those of the installed providers, and may be null. `directory` is the root's, and absolute.
  PartialEvaluation(const Program& program, const Refactorings& refactorings, SchemaSource* schemas, EvalHost& files,
                    std::string directory)
      : root_(program, schemas, files, std::move(directory)),
        configs_(root_.modules),
        refactorings_(refactorings),
        schemas_(schemas) {}

  // Evaluates the instances that certainly exist. A variable without an input has its default, and an empty
  // `workspace` is unknown. `visit` gets each configuration that does not fail, and may be empty.
  Outcome with_values(std::vector<RootInput> inputs, std::string workspace, const Visitor& visit);
  // Evaluates the blocks that have had no instance so far, with unknown variables, as `terraform validate` does.
  Outcome remaining_blocks(const Visitor& visit);

  // See InterpreterOptions::mark_value.
  void mark_values(ValueMarker marker) { root_.marker = std::move(marker); }
  // For what must hold with every state and provider.
  void forget_arguments() { root_.knows_arguments = false; }

 private:
  class Pass;

  PartialRoot root_;
  passes::ProviderConfigs configs_;
  const Refactorings& refactorings_;
  SchemaSource* schemas_;
  std::unordered_set<const void*> instantiated_;  // bodies, resources and calls
};

}  // namespace pravo::runtime
