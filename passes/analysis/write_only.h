// The arguments that belong to a write-only argument, by the naming conventions of providers.
#pragma once

#include <string_view>

#include "ir/program/address.h"
#include "ir/schema/schema.h"

namespace pravo::passes {

// `password_wo` for `password`; null if the block has none.
const SchemaAttribute* write_only_counterpart(const SchemaBlock& schema, std::string_view stored);

// The argument whose change makes the provider send a write-only one again. Most have their own; some share one.
const SchemaAttribute* version_argument(const SchemaBlock& schema, std::string_view write_only);

// The ephemeral type that gives the same secret, if the provider has it; or empty. Most managed resources stand for
// real objects, which an ephemeral resource of the same name only reads.
std::string_view ephemeral_replacement(ResourceMode mode, std::string_view type);

}  // namespace pravo::passes
