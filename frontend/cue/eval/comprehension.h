// Runs the clauses of comprehensions.
#pragma once

#include "frontend/cue/eval/context.h"

namespace pravo::cue {

// Appends the body once for each iteration. A pending clause counts as one iteration.
const Fault* run_clauses(Context& cx, Vertex& vertex, const Conjunct& comprehension, std::vector<Yield>& yields);
// A comprehension in a struct.
const Fault* insert_comprehension(Context& cx, Vertex& vertex, const Conjunct& comprehension);

// Whether the body may declare the field without computing its label. An invalid label stands for any.
bool may_declare(Context& cx, const Node& comprehension, Label label);

}  // namespace pravo::cue
