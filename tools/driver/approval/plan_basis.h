// What an approved plan was made from. Provisioners and provider settings show in no diff, so these must not change.
#pragma once

#include <map>
#include <set>
#include <string>

#include "tools/driver/approval/approved_reads.h"

namespace pravo::driver {

struct PlanBasis {
  std::string sources;  // a digest
  std::string state;    // Run::state_digest()
  uint64_t serial = 0;
  bool is_recovered = false;                     // a killed apply has changed more than the serial tells
  std::map<std::string, std::string> providers;  // their versions
  std::set<std::string> policies;                // digests
  std::map<std::string, std::string> servers;    // as runtime::ServerVariables
  std::string key_check;                         // the checksum of an empty name
  std::string unsaved_key;                       // for a root without one, if the change set goes to no file
  std::map<std::string, std::string> inputs;     // Disclosure::fix() of each variable and tag
  std::string timestamp;                         // of `plantimestamp()`
  bool is_strict = false;
  ApprovedReads reads;
  std::vector<std::string> allowed_destroys;  // the arguments of `-allow-destroy`
};

// Requires a plan whose secrets were traced. `earlier` are the changes of the roots that are applied before this one.
// Adds a warning to the review that names what is not fixed.
PlanBasis basis_of(Run& run, const runtime::Plan& plan, const EarlierChanges& earlier, const ChecksumKey& key,
                   Review& review);
// False after an error. With another key than that of the plan, it does not compare the values of inputs.
bool check_basis(Run& run, const PlanBasis& basis, const ChecksumKey& key);

}  // namespace pravo::driver
