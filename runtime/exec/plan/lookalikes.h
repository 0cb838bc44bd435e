// Searches for the result of an unconfirmed create of an object that has no name.
#pragma once

#include <string>
#include <vector>

#include "runtime/plan/operations.h"
#include "runtime/state/object_id.h"

namespace pravo::runtime {

struct Lookalikes {
  bool none_exists = false;        // a complete list has no object of the type beside those in the state
  std::vector<std::string> ids{};  // of objects that are not in the state and may be the one
};

// Asks the type's list resource, or else the data source that has its name in the plural and returns `ids`. Provider
// errors only make the search incomplete. Runs on any thread.
Lookalikes find_lookalikes(provider::Provider& provider, const ProviderSchema& schemas, const PlanInput& create,
                           const ObjectsById& in_state);

}  // namespace pravo::runtime
