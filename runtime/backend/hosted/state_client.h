// The state versions and the lock of a hosted workspace.
#pragma once

#include <memory>
#include <string>

#include "runtime/backend/hosted/organization.h"

namespace pravo::remote::hosted {

std::unique_ptr<Client> open_state_client(Organization& organization, const std::string& workspace);

}  // namespace pravo::remote::hosted
