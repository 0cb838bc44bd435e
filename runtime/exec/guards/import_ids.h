// The id by which a provider imports an object that has neither an identity nor a pre-flight rule.
#pragma once

#include <string_view>

#include "ir/value/value.h"

namespace pravo::runtime {

// For most types this is the attribute `id`. Null if the object has none.
Value usual_import_id(std::string_view type, const Value& object);

}  // namespace pravo::runtime
