// The flags that set a Session's Display.
#pragma once

#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

// Every command accepts the flags that shorten output, since TF_CLI_ARGS passes one set of options to all of them. The
// help lists them where they matter most. Call it after the commands are declared.
void add_display_flags(CLI::App& app, Display& display);

void add_show_sensitive_flag(CLI::App& command, Display& display);

}  // namespace pravo::cli
