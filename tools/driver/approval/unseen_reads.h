// What a plan has read for the parts of its changes that a diff cannot show: unknown values, hidden ones and archives.
#pragma once

#include <map>
#include <string>

#include "tools/driver/run/run.h"

namespace pravo::driver {

struct PlanRead {
  Value value;             // of a data source's attribute, or the digest of a file
  bool is_unseen = false;  // it goes into such a part
};

// By the path of a file, or by the address of a data source with its attribute. Other states are left out, since their
// outputs are what a deployment changes.
std::map<std::string, PlanRead> reads_of_plan(const Run& run, const runtime::Plan& plan);

}  // namespace pravo::driver
