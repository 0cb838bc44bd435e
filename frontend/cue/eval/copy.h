// Unifies a reference by copying the conjuncts of its target, so that references inside them bind to the copy. Finds
// structural cycles on the way.
#pragma once

#include "frontend/cue/eval/context.h"

namespace pravo::cue {

// A recursive reference is postponed until the rest of the vertex is known, and then inserted with `postponed`.
const Fault* insert_reference(Context& cx, Vertex& vertex, const Conjunct& reference, bool postponed);
// Inserts a conjunct that the target of a reference got after it was copied.
void forward_conjunct(Context& cx, Vertex& vertex, const Conjunct& reference, Vertex& target, uint32_t index);

}  // namespace pravo::cue
