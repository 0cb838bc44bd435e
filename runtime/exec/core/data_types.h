// The types whose objects hold data or keys (docs/reference/safeguards.md#objects-that-hold-data).
#pragma once

#include <string_view>

#include "ir/schema/schema.h"
#include "runtime/plan/hazard.h"

namespace pravo::runtime {

// `schema` may be null.
Stake stake_of_type(std::string_view type, const SchemaBlock* schema, const DestroyPolicy& policy);
// What a create loses if an object of its name exists.
Stake stake_of_overwrite(std::string_view type, const DestroyPolicy& policy);
// What `data_types` says; nothing if it does not name the type.
std::optional<Stake> declared_stake(std::string_view type, const DestroyPolicy& policy);
// The resources of these providers overwrite a file, or keep their objects in the state alone.
bool is_safe_to_create_twice(std::string_view provider);

}  // namespace pravo::runtime
