// The walk over one body and the rule of every op; the inside of propagate_marks().
#pragma once

#include <unordered_map>
#include <vector>

#include "passes/marks/mark_elements.h"
#include "passes/marks/mark_functions.h"
#include "passes/marks/mark_propagate.h"

namespace pravo::passes {

class BodyMarks {
 public:
  // Instructions that are not `included` are left clean.
  BodyMarks(const Program& program, SchemaSource* schemas, ModuleId module, const std::vector<bool>& included,
            MarkFacts& facts);

  // Fills the body's table.
  void run();

 private:
  // --- mark_propagate.cpp: order
  void compute(InstId root);
  void dependencies(InstId id, std::vector<InstId>& out) const;

  // --- mark_apart.cpp: elements and instances looked at one by one
  // The tree of a for or splat, where that keeps elements apart; `joined` is what it is without.
  MarkTreeId elementwise(InstId loop, MarkTreeId joined);
  // What instances give: the one with this key, and all of them.
  MarkTreeId one_instance(InstId target, InstId key);
  MarkTreeId all_instances(InstId target);
  std::optional<MarkTreeId> instance(InstId target, const LoopPart& part);
  const std::vector<InstId>& over_domain(InstId expand);
  // What is over an expansion is what its instances are, taken together, and no more.
  void join_instances(InstId expand);
  void bind_instance(InstId expand, const LoopPart& part);
  void release_instance(InstId expand, const LoopPart& part);
  // Takes the work off what may still be done for this; false where that is too little.
  bool spend(size_t insts);
  // The child of a value that a key chooses, where that is the same in every run.
  std::optional<FieldKey> chosen(MarkTreeId value, InstId key);

  // --- mark_transfer.cpp: rules
  MarkTreeId transfer(InstId id);
  MarkTreeId variable(InstId id);
  MarkTreeId each(InstId owner);
  MarkTreeId conditional(InstId id);
  MarkTreeId for_list(InstId id);
  MarkTreeId for_object(InstId id);
  MarkTreeId splat(InstId id);
  // Whether the value is certainly a list, set or tuple (or null), by its type or by how it is written.
  bool is_sequence(InstId id) const;
  // Its type, or those of the parts from which it is selected in at most `steps` steps. Empty if none is known.
  std::vector<Type> possible_types(InstId id, unsigned steps = 32) const;
  // Whether a value may be or hold a set, as far as its instructions show it.
  bool may_hold_set(InstId id) const;
  // A tree in which every node also has the marks of what is below it, as if it were a set.
  MarkTreeId raised(MarkTreeId tree);
  MarkTreeId object_keyed(InstId id);
  MarkTreeId blocks(InstId id);
  MarkTreeId call(InstId id);
  MarkTreeId try_first(InstId id);
  void flatten(InstId id, unsigned depth, MarkTreeId& own, MarkTreeId& each);
  void flatten_tree(MarkTreeId tree, const Type& type, unsigned depth, MarkTreeId& own, MarkTreeId& each);
  MarkTreeId module_out(InstId id);

  // --- mark_results.cpp: what providers give back
  MarkTreeId result(InstId id);
  MarkTreeId listed(const ResourceInfo& list);
  MarkTreeId recorded(InstId config, const SchemaBlock* schema, unsigned depth);
  MarkTreeId recorded_blocks(InstId blocks, const SchemaNestedBlock* schema, unsigned depth);
  MarkTreeId nested(NestingMode nesting, MarkTreeId one);
  MarkTreeId schema_marks(const SchemaBlock& block, InstId config, unsigned depth);

  MarkTreeId tree(InstId id) const { return table_[id.index]; }
  MarkTreeId operand_tree(InstId id, uint32_t n) const { return tree(body_.operand(id, n)); }
  MarkTreeId union_of_operands(InstId id);
  const Type& type_of(InstId id) const;
  // What a region yields: the operands of its yield.
  InstId yield_of(InstId owner, uint32_t region) const {
    return body_.region(RegionId(body_.inst(owner).payload + region)).yield;
  }

  enum class State : uint8_t { New, Open, Done };

  const Program& program_;
  SchemaSource* schemas_;  // may be null
  const ModuleId module_;
  const ModuleBody& body_;
  const std::vector<bool>& included_;
  MarkFacts& facts_;
  MarkTrees& trees_;
  std::vector<MarkTreeId>& table_;
  std::vector<State> states_;
  std::vector<InstId> stack_;   // of compute()
  std::vector<InstId> needed_;  // of the instruction that compute() looks at
  ElementConstants elements_;
  // Element trees of the loops and expansions of which one element is looked at.
  std::unordered_map<InstId, MarkTreeId> bindings_;
  std::unordered_map<InstId, std::vector<InstId>> domains_;  // what is over each expansion
  std::unordered_map<uint64_t, MarkTreeId> instances_;       // by target and key
  size_t work_left_;
};

// Whether evaluating cannot fail, so that try() never looks past it.
bool cannot_fail(const ModuleBody& body, InstId id);
// Whether the value is written as an object, so that merge() does not skip it.
bool never_null(const ModuleBody& body, InstId id);
// Of a tuple that is written with constants: these as keys. Else none.
std::vector<FieldKey> constant_keys(const Program& program, const ModuleBody& body, InstId tuple);

}  // namespace pravo::passes
