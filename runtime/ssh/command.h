// Runs a command on the server.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "runtime/ssh/session.h"

namespace pravo::ssh {

struct Command {
  std::string text;
  std::string_view input;
  // In a pseudo-terminal, a command ends even if it leaves processes in the background. It reads end-of-file.
  bool in_terminal = false;
  std::function<void(std::string_view)> on_output;  // both streams, in pieces
  std::function<bool()> is_cancelled;
};

struct CommandResult {
  Status failure;
  int exit_status = 0;
};

CommandResult execute(Session& session, const Command& command);

}  // namespace pravo::ssh
