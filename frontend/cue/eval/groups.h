// Groups: the structs and lists of a specification that have objects in them.
#pragma once

#include "frontend/cue/eval/context.h"

namespace pravo::cue {

// Whether a field outside all objects is `$lifecycle`, `$depends_on` or `$from`. Such a field is no member of its
// group: closed structs allow it, and neither patterns nor comprehensions see it.
bool is_group_setting(Context& cx, const Vertex& arc);
// Whether the value is an object, or has one in a regular field or an element at any depth.
bool holds_objects(Context& cx, Vertex& place);
// The default of an expanded vertex with disjuncts, else the vertex. Null if it has a fault or no single default.
Vertex* settled(Context& cx, Vertex& vertex);

}  // namespace pravo::cue
