// The remote backends that pravoc has.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "runtime/backend/remote/client.h"

namespace pravo::remote {

// Null for `local`, and for one that pravoc does not have.
const BackendKind* find_backend_kind(std::string_view name);
// For messages: "`azurerm`, `consul`, ...".
std::string backend_names();

// BackendKind::name_state. `check` and `affected` also meet the backends that pravoc does not have.
StateName name_remote_backend_state(const std::string& type, const KnownSettings& settings,
                                    const std::string& workspace);

// conform_settings(), then BackendKind::configure.
Outcome<std::shared_ptr<Backend>> configure_backend(const BackendKind& kind, const Value& given,
                                                    const Environment& environment);

}  // namespace pravo::remote
