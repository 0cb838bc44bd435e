// The language server's lifecycle and dispatch. It handles one message at a time, and analyses when none waits.
#pragma once

#include <functional>
#include <string>

#include "tools/pravoc/lsp/inbox.h"

namespace pravo::lsp {

// Returns the exit code, after `exit` or when the inbox is closed and empty. `send` takes the body of a message.
int run_server(Inbox& inbox, const std::function<void(const std::string&)>& send);

}  // namespace pravo::lsp
