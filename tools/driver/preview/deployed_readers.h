// Keeps a destroy from stranding the deployed roots that still read what it removes.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "ir/base/environment.h"
#include "runtime/plan/hazard.h"
#include "runtime/plan/plan.h"
#include "tools/driver/affected/affected.h"

namespace pravo::driver {

// The roots of the repository around a directory, for a destroy in `environment`. A sample such as `pr-1` stands for
// all environments of its pattern.
class DeployedReaders {
 public:
  DeployedReaders(const std::string& directory, std::string environment, const Environment& process);

  // `label` is that of a root in the repository. The roots in `destroyed` go with it.
  std::vector<runtime::Hazard> hazards_of(const std::string& label, const std::set<std::string>& destroyed) const;

 private:
  const Environment& process_;
  const std::string environment_;
  std::vector<affected::AffectedRoot> roots_;
};

// For the destroy of the root in the working directory.
void judge_readers(const Environment& process, runtime::Plan& plan, Diagnostics& diags);

}  // namespace pravo::driver
