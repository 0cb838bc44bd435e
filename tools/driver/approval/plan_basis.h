// What an approved plan was made from. Provisioners and provider settings show in no diff, so these must not change.
#pragma once

#include <map>
#include <string>

#include "tools/driver/approval/approved_reads.h"
#include "tools/driver/run/run.h"

namespace pravo::driver {

struct StateVersion {
  std::string lineage;  // a salted digest, since the key of the state is made from it
  uint64_t serial = 0;
  bool is_recovered = false;  // a killed apply has changed more than the serial tells
};

struct PlanBasis {
  std::string sources;  // a digest
  std::string state;    // Run::state_digest()
  StateVersion version;
  std::map<std::string, std::string> providers;  // their versions
  std::map<std::string, std::string> inputs;     // a checksum for each variable and tag; empty for a secret
  std::string timestamp;                         // of `plantimestamp()`
  bool is_strict = false;
  ApprovedReads reads{};
  std::vector<std::string> allowed_destroys{};  // the arguments of `-allow-destroy`
};

// Without the reads. Requires a plan whose secrets were traced.
PlanBasis basis_of(Run& run, const runtime::Plan& plan, const std::string& salt);
// False after an error. It does not read the state.
bool check_basis(Run& run, const PlanBasis& basis, const std::string& salt);

}  // namespace pravo::driver
