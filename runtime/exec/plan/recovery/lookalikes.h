// Searches for the result of an unconfirmed create of an object that has no name.
#pragma once

#include <string>
#include <vector>

#include "runtime/plan/operations.h"
#include "runtime/state/object_id.h"

namespace pravo::runtime {

struct Lookalike {
  ImportKey key;
  std::string id;         // not redacted
  size_t mismatches = 0;  // string arguments that are spelled differently
};

struct Lookalikes {
  bool is_complete = false;          // a list resource has returned every object of the type
  std::vector<Lookalike> closest{};  // of those that are not in the state
  size_t omitted = 0;
};

// Asks the type's list resource, or else the data source that has its name in the plural and returns `ids`. Provider
// errors only make the search incomplete. Runs on any thread.
Lookalikes find_lookalikes(provider::Provider& provider, const ProviderSchema& schemas, const PlanInput& create,
                           const ObjectsById& in_state);

}  // namespace pravo::runtime
