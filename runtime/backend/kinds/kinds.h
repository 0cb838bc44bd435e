// The remote backends that pravoc has: their settings, and the names of their states. runtime/backend/clients opens
// them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "runtime/backend/kinds/state_name.h"
#include "runtime/support/settings.h"

namespace pravo::remote {

struct BackendKind {
  std::string_view name;
  std::vector<Setting> settings;  // all that Terraform 1.15 has, since its checksum of a block covers them
  NameState name_state;
};

// Null for `local`, and for one that pravoc does not have.
const BackendKind* find_backend_kind(std::string_view name);
// For messages: "`azurerm`, `consul`, ...".
std::string backend_names();

// BackendKind::name_state. `check` and `affected` also meet the backends that pravoc does not have.
StateName name_remote_backend_state(const std::string& type, const KnownSettings& settings,
                                    const std::string& workspace);

}  // namespace pravo::remote
