// The `azurerm` backend (docs/reference/backends/azurerm.md).
#pragma once

#include <expected>

#include "runtime/backend/remote/client.h"

namespace pravo::remote::azurerm {

std::expected<std::shared_ptr<Backend>, Failure> configure(const Settings& settings);

}  // namespace pravo::remote::azurerm
