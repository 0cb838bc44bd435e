// The `azurerm` backend (docs/reference/backends/azurerm.md).
#pragma once

#include "runtime/backend/remote/client.h"

namespace pravo::remote::azurerm {

Outcome<std::shared_ptr<Backend>> configure(const Settings& settings);

}  // namespace pravo::remote::azurerm
