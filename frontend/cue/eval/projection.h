// Selection in terms with has_objects. An operation on a whole object would have the marks of all its attributes, and
// be unknown while any of them is, so a selection is moved inwards to the term of the part.
#pragma once

#include <vector>

#include "frontend/cue/eval/term.h"

namespace pravo::cue {

// Null if there is no such part.
const Term* select_part(Context& cx, SourceRange range, const Term* base, const Term* key);
// A list of the labels or indexes of a table. Null if the term may be anything else.
const Term* keys_of_table(Context& cx, SourceRange range, const Term* base);
// The objects that are the value, or a part of it.
std::vector<Vertex*> objects_in(const Term& term);

// Whether a field of an object is a nested block that is not set, so that its value is the provider's.
inline bool is_unset_block(const Vertex& arc) { return arc.presence == Presence::Optional && arc.member != nullptr; }

}  // namespace pravo::cue
