// `show -json -config` and `show -json -module=DIR`: a configuration as JSON, without a plan.
#pragma once

#include <string>

#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

// The working directory's configuration with all its modules. It needs their providers, for the schemas.
void show_configuration(Session& session);

// The declarations of one module, without expressions. It needs neither providers nor the modules that it calls.
void show_module(const std::string& directory, Session& session);

}  // namespace pravo::cli
