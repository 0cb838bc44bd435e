// `pravoc drift`: reads every object of several roots. It takes no lock and writes no state.
#pragma once

#include <string>
#include <vector>

#include "tools/driver/drift/classify_drift.h"
#include "tools/driver/preview/root_runs.h"

namespace pravo::driver {

struct RootDrift : ClassifiedDrift {
  affected::AffectedRoot root;
  ManagedMembers managed;
  size_t objects = 0;               // that were read
  std::vector<std::string> errors;  // with any, there may be more drift
};

std::vector<RootDrift> find_drift(const std::vector<affected::AffectedRoot>& roots, RunSettings settings,
                                  const std::vector<std::string>& exclusions, const PreviewHost& host);

}  // namespace pravo::driver
