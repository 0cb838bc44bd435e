// Elements that the configuration's text tells apart: which ones a `for`, a splat, a `count` or a `for_each` goes over,
// which of them an `if` certainly leaves out, and where in the result the others are. Marks are then followed for each
// on its own: `{for k, v in local.all : k => v if k != "password"}` holds no password.
//
// What is decided here is so in every run, whatever variables, resources and callers are.
#pragma once

#include <deque>
#include <optional>
#include <unordered_map>
#include <vector>

#include "passes/fold/constants.h"
#include "passes/marks/mark_tree.h"

namespace pravo::passes {

// One element, or all those that no other part is for.
struct LoopPart {
  Iteration over;  // where `bound`: its element `index` is what key and value are
  size_t index = 0;
  bool bound = false;
  std::optional<FieldKey> source;  // which child of the source; nothing: any but those that other parts name
  std::optional<FieldKey> result;  // which child of the result; nothing: it may be any
  bool dropped = false;            // left out by the `if`
};

struct LoopParts {
  std::vector<LoopPart> parts;
  // Parts without a place in the result never are where another part is.
  bool distinct = false;
};

class ElementConstants {
 public:
  ElementConstants(const Program& program, ModuleId module)
      : program_(program), body_(program.body(module)), constants_(program, module, budget_) {}

  // A value that is the same in every run, or null. In regions and domains only where their elements are bound. Valid
  // until the next call.
  const Value* constant(InstId id);
  // Whether an instruction has one value here, and not one for each element of a loop that is not bound.
  bool is_visible(InstId id);
  // The child that a constant chooses.
  std::optional<FieldKey> key(InstId id);

  // The elements of a for or splat. `fields` are the children that are marked differently, `sequence` says that the
  // source certainly is a list, set or tuple. Nothing where no element is told from the others.
  std::optional<LoopParts> parts(InstId loop, const MarkFields& fields, bool sequence);
  // The instances of an expansion, where all are known.
  std::optional<std::vector<LoopPart>> instances(InstId expand);
  // The instance with this key, whether or not there is one.
  std::optional<LoopPart> instance(InstId expand, InstId key);

  // Binds a part that is `bound`, and nothing else; from the outside in. The part has to outlive that.
  void bind(InstId owner, const LoopPart& part);
  void release(const LoopPart& part);

 private:
  // What the `if` of a loop compares its key with.
  struct KeyTests {
    std::vector<Value> strings;
    bool only_compared = true;  // nothing else is done with the key
  };
  KeyTests key_tests(InstId loop, InstId condition);
  bool is_key_of(InstId id, InstId loop) const;
  // Of a condition: also where an operand of `&&` or `||` alone decides.
  std::optional<bool> decide(InstId condition);
  LoopPart with_key(Value key) const;
  // Fills in what the `if` and the keys of the loop make of the parts. A list has the elements of a `sequence` where
  // that has them; those of a map are counted, whatever their keys are.
  void place(InstId loop, LoopParts& all, bool closed, bool sequence);

  const Program& program_;
  const ModuleBody& body_;
  ConstantBudget budget_{.steps = 400'000};
  ModuleConstants constants_;
  std::vector<InstId> bound_;
  std::vector<RegionId> regions_;  // by instruction, made when first needed
};

}  // namespace pravo::passes
