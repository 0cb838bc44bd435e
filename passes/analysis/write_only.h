// The arguments that belong to a write-only argument, by the naming conventions of providers.
#pragma once

#include <string_view>

#include "ir/schema/schema.h"

namespace pravo::passes {

// `password_wo` for `password`; null if the block has none.
const SchemaAttribute* write_only_counterpart(const SchemaBlock& schema, std::string_view stored);

// The argument whose change makes the provider send a write-only one again. Most have their own; some share one.
const SchemaAttribute* version_argument(const SchemaBlock& schema, std::string_view write_only);

}  // namespace pravo::passes
