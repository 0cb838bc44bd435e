// The settings with which pravoc takes the place of the peer in a root.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "ir/base/dialect.h"
#include "ir/base/environment.h"

namespace pravo::compare {

struct SwitchSetting {
  std::string_view name;      // in `pravoc.hcl`
  std::string_view variable;  // of the environment
  std::string value;
};

// Whether a plan of pravoc has refused to choose between the dialects.
bool doubts_dialect(const std::string& messages);

// Those that `pravoc.hcl` lacks. `messages` are of a plan of pravoc, and empty before the first. A setting of the user
// is never replaced, and a `peer` of NotChosen sets no dialect.
std::vector<SwitchSetting> switch_settings(const std::string& directory, const Environment& environment, Dialect peer,
                                           const std::string& peer_version, const std::string& messages);

}  // namespace pravo::compare
