// Which of the changes that were made outside of a configuration concern it (docs/guide/drift.md).
#pragma once

#include <vector>

#include "runtime/exec/core/order.h"
#include "tools/driver/review/review.h"

namespace pravo::driver {

struct ClassifiedDrift {
  std::vector<ReviewChange> drift;
  std::vector<ReviewChange> others;  // an object may be in both, with different attributes
};

// Of a normal plan whose secrets were traced.
ClassifiedDrift classify_drift(const runtime::Plan& plan, const runtime::Order& order,
                               runtime::RegistrySchemas& schemas);

}  // namespace pravo::driver
