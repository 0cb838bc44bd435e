// Compares the blocks of providers that are not installed with the schema index. The user's release may have other
// names, so a mismatch without proof is only a note (docs/decisions/schema-index.md).
#pragma once

#include "frontend/terraform/lower/shared.h"
#include "ir/schema/index_match.h"

namespace pravo::lower {

// All modules must be lowered. It reports no error, and changes nothing in the program.
void check_against_index(Shared& shared, UninstalledSchemas& releases);

}  // namespace pravo::lower
