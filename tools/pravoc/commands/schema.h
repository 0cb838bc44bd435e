// `pravoc schema TYPE`
#pragma once

#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

void add_type_schema_command(CLI::App& app, Session& session);

}  // namespace pravo::cli
