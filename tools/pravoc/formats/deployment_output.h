// The result of a change set's apply, for each root.
#pragma once

#include <span>
#include <string>

#include "tools/driver/deploy/deployment.h"

namespace pravo::cli {

std::string deployment_text(std::span<const driver::RootDeployment> roots);
std::string deployment_json(std::span<const driver::RootDeployment> roots);

}  // namespace pravo::cli
