// What is valid CUE, but would drop something that the author of a specification wrote.
#pragma once

#include "frontend/cue/load/package.h"
#include "frontend/cue/spec/objects.h"

namespace pravo::cue {

// `tags: tags` names the field itself and not an outer one. For a struct or a list that gives an empty value.
// Returns whether there is no such field.
bool check_self_references(const Packages& packages, Diagnostics& diags);

// Reports what the author demands of an argument that is then left to the provider.
void check_unset_arguments(Context& cx, const Object& object, Diagnostics& diags);

}  // namespace pravo::cue
