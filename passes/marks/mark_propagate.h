// mark-propagate: where can ephemeral and sensitive values be? Infers for every instruction the tree of the marks that
// its value can carry, on any path: both arms of a conditional, every `for` and every expansion run at least once. The
// rules are in docs/reference/marks.md.
//
// One walk per module body, bodies after those they call. What a call's arguments bring into a body is symbolic there
// (sensitive) or cut at the declaration (ephemeral), so a body is looked at once however often it is called.
#pragma once

#include <vector>

#include "ir/program/program.h"
#include "passes/analysis/module_index.h"
#include "passes/analysis/resource_schemas.h"
#include "passes/marks/mark_reach.h"
#include "passes/marks/mark_tree.h"

namespace pravo::passes {

// What a caller sees of an output.
struct OutputSummary {
  MarkTreeId tree;               // with declared marks; ephemeral only where declared
  std::vector<uint32_t> inputs;  // rows of the variables that its symbols stand for, sorted
  bool all_inputs = false;
};

struct MarkFacts {
  explicit MarkFacts(Names& names) : trees(names) {}

  MarkTrees trees;
  // Whether a `dynamic` block counts as being there for what its schema calls sensitive. A run sees what there is.
  bool made_blocks = true;
  ModuleIndex modules;
  std::vector<std::vector<MarkTreeId>> tables;      // by module, by instruction
  std::vector<std::vector<OutputSummary>> outputs;  // by module, by row of ModuleBody::outputs
  // From check_marks(): root outputs that are not declared sensitive and whose only secrets get a warning, not an
  // error. A run treats them as declared.
  std::vector<NameId> hidden_outputs;

  InstSets assumed;  // the values that count as sensitive although nothing declares it; may be empty

  bool is_assumed(ModuleId module, InstId inst) const { return !assumed.empty() && assumed[module.index][inst.index]; }
  MarkTreeId at(ModuleId module, InstId inst) const { return tables[module.index][inst.index]; }
};

// `schemas` may be null: then only those of built-in providers are known. `made_blocks` as in the facts.
MarkFacts propagate_marks(const Program& program, SchemaSource* schemas = nullptr, bool made_blocks = true,
                          const ProgramInsts& assumed = {});
// The same, with the symbols of values that no call of this program marks; propagate_marks() leaves those clean.
MarkFacts propagate_all_marks(const Program& program, SchemaSource* schemas = nullptr);

// What a module call gives the inputs of its target, by row of the target's variables: the arguments' trees after
// conversion to the variables' types, without ephemeral marks. Only for the rows asked for; others are clean.
std::vector<MarkTreeId> call_inputs(const Program& program, MarkFacts& facts, ModuleId caller, CallId call,
                                    std::span<const uint32_t> rows);
// The tree of an argument after conversion to the variable's type, ephemeral marks included. Clean if there is none.
MarkTreeId argument_tree(const Program& program, MarkFacts& facts, ModuleId caller, CallId call, uint32_t row);

// "marks .a: eph", or empty for a clean value.
std::string describe_marks(const Program& program, const MarkFacts& facts, ModuleId module, InstId inst);

// Whether the marks of a value were predicted: every mark in `bits` that it carries somewhere is in the tree there.
// A symbol predicts any sensitive mark.
bool predicts(const MarkTrees& trees, Names& names, MarkTreeId tree, const Value& value, MarkSet bits);

}  // namespace pravo::passes
