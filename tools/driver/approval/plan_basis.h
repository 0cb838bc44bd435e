// What an approved plan was made from. Provisioners and provider settings show in no diff, so these must not change.
#pragma once

#include <map>
#include <string>

#include "tools/driver/run/run.h"

namespace pravo::driver {

struct StateVersion {
  std::string lineage;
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
  std::map<std::string, std::string>
      files{};  // a checksum for each that a change reads or uploads, by its name's digest
};

// Requires a plan whose secrets were traced.
PlanBasis basis_of(Run& run, const runtime::Plan& plan, const std::string& salt);
// False after an error. It does not read the state.
bool check_basis(Run& run, const PlanBasis& basis, const std::string& salt);
// A hidden value, an unknown one or an archive shows nothing of the files that it is made from. False after an error.
bool check_files(Run& run, const runtime::Plan& plan, const PlanBasis& basis, const std::string& salt);

}  // namespace pravo::driver
