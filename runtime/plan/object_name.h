#pragma once

#include <set>
#include <string>
#include <string_view>

#include "ir/schema/schema.h"
#include "ir/value/value.h"

namespace pravo::runtime {

// The attribute that by convention names an object. Empty unless it is known and unmarked.
std::string_view own_name(const Value& object);
// Objects that share one of these may be one remote object. `object` has no marks, so the result must not be shown.
std::set<std::string> likely_names(const SchemaBlock& schema, const Value& object);

// That, or the name in a block such as `metadata` or a certificate's `subject`.
std::string_view conventional_name(const Value& object);

}  // namespace pravo::runtime
