// Objects and values under pending conditions, or in tables.
#pragma once

#include "frontend/cue/eval/term.h"
#include "frontend/cue/spec/objects.h"

namespace pravo::cue {

// Reports the objects whose existence or address depends on anything but the results of resources, data sources and
// remote outputs, and those that the IR cannot repeat. False if there was one.
bool check_sites(Context& cx, Objects& objects, Diagnostics& diags);

// Concatenates a list for each time that the site exists in the run. `list_of` takes the key and the row of its
// innermost member, which are null if it has none.
const Term* concat_at_site(Context& cx, const Site* site,
                           llvm::function_ref<const Term*(const Term* key, const Term* row)> list_of);

}  // namespace pravo::cue
