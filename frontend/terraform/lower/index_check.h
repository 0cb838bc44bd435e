// Compares the blocks of providers that are not installed with the schema index. The user's release may have other
// names, so what is reported depends on how well it fits the indexed one (docs/decisions/schema-index.md).
#pragma once

#include "frontend/terraform/lower/shared.h"
#include "ir/schema/index_names.h"

namespace pravo::lower {

// All modules must be lowered. It reports warnings, and changes nothing in the program.
void check_against_index(Shared& shared, UninstalledSchemas& releases);

}  // namespace pravo::lower
