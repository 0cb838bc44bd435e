// Completion: a placeholder name is inserted at the cursor, and the names of whatever it is looked up in are offered.
#pragma once

#include <cstdint>

#include "tools/driver/editor/terraform/resolver.h"

namespace pravo::driver::editor::terraform {

// Needs a resolver with facts.
Completions complete(Resolver& resolver, const Document& document, uint32_t offset);

}  // namespace pravo::driver::editor::terraform
