// What providers do in a plan, as far as schemas do not say it. In doubt the answer is no.
#pragma once

#include <optional>
#include <string_view>

#include "ir/schema/schema.h"

namespace pravo::passes {

// An attribute that the block does not set, if it is unknown in the plan that creates the resource. `schema` may be
// null.
std::optional<Value> unknown_at_creation(std::string_view type, const SchemaBlock* schema, std::string_view attribute);

// The same for a data source that is not read before the apply.
std::optional<Value> unknown_until_read(const SchemaBlock* schema, std::string_view attribute);

// Whether a change of the top-level argument replaces the resource.
bool forces_replacement(std::string_view type, std::string_view argument);

// Whether a plan has the top-level argument as it is configured. Older providers rewrite some.
bool is_planned_as_given(std::string_view type, std::string_view argument, const Value& value);

}  // namespace pravo::passes
