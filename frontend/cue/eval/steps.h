// The order in which `cue` would have added the fields of a vertex. It runs references, comprehensions and computed
// labels from one queue, while this evaluator runs them as they are needed, so each conjunct records its Steps.
#pragma once

#include "frontend/cue/eval/context.h"

namespace pravo::cue {

// A conjunct of the vertex, as it is inserted into that vertex.
Conjunct own_conjunct(Context& cx, Vertex& vertex, uint32_t index);
// The step by which a reference inserts a conjunct of its target.
const Step* copy_step(Context& cx, const Conjunct& reference, Vertex& target, uint32_t index, bool second_copy);
const Step* iteration_step(Context& cx, const Conjunct& comprehension, uint32_t index);
const Step* term_step(Context& cx, const Conjunct& disjunction);
inline bool is_second_copy(const Conjunct& conjunct) { return conjunct.step != nullptr && conjunct.step->second_copy; }
// Records that the conjunct, a struct literal or a constant struct, was inserted.
void note_literal(Context& cx, Vertex& vertex, const Conjunct& conjunct);

// When `cue` reaches an expression.
struct Moment {
  const Step* step = nullptr;
  uint32_t offset = 0;
  int64_t round = 0;

  Moment(const Step* within, const Node& node, int delay)
      : step(within), offset(node.range.begin), round(int64_t{delay} + (within != nullptr ? within->round : 0)) {}
  bool operator<(const Moment& other) const;
};

// Whether `cue` gives a field its conjunct `a` before `b`.
bool is_added_before(const Vertex& field, uint32_t a, uint32_t b);

struct AddedArc {
  Moment moment;
  Vertex* arc;
};
// All arcs of a struct, in the order in which a comprehension sees them.
std::vector<AddedArc> arcs_as_added(const Vertex& vertex);

}  // namespace pravo::cue
