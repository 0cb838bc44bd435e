// Runs the interpreter without providers or a state, to find what would fail a plan
// (docs/decisions/partial-evaluation.md). The attributes of all objects are unknown.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <unordered_set>
#include <vector>

#include "ir/program/refactoring.h"
#include "ir/schema/schema.h"
#include "runtime/interp/evaluated_instance.h"
#include "runtime/interp/interpreter.h"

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
      : modules_(program),
        configs_(modules_),
        refactorings_(refactorings),
        schemas_(schemas),
        files_(files),
        directory_(std::move(directory)) {}

  // Evaluates the instances that certainly exist. A variable without an input has its default, and an empty
  // `workspace` is unknown. `visit` gets each configuration that does not fail, and may be empty.
  Outcome with_values(std::vector<RootInput> inputs, std::string workspace, const Visitor& visit);
  // Evaluates the blocks that have had no instance so far, with unknown variables, as `terraform validate` does.
  Outcome remaining_blocks(const Visitor& visit);

  // See InterpreterOptions::mark_value.
  void mark_values(ValueMarker marker) { marker_ = std::move(marker); }

 private:
  class Pass;

  passes::StaticModules modules_;
  passes::ProviderConfigs configs_;
  const Refactorings& refactorings_;
  SchemaSource* schemas_;
  EvalHost& files_;
  std::string directory_;
  ValueMarker marker_;
  std::unordered_set<const void*> instantiated_;  // bodies, resources and calls
};

}  // namespace pravo::runtime
