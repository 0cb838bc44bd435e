// Reads the global options, runs a command, and turns faults of the command line into messages.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/pravoc/terminal/session.h"

namespace pravo::cli {

// What distinguishes the whole pravoc from its static half.
class CommandSet {
 public:
  virtual ~CommandSet() = default;

  virtual std::string_view introduction() const = 0;
  // `first` is the first argument, which may be empty.
  virtual void add_commands(CLI::App& app, Session& session, std::string_view first) = 0;
  // After all other options.
  virtual void add_last_options(CLI::App& /*app*/, Session& /*session*/) {}
  // Why the program lacks the command that the arguments name; empty if it does not know.
  virtual std::string why_left_out(const std::vector<std::string>& /*arguments*/) const { return {}; }
  // Empty if the environment variables are valid.
  virtual std::string fault_of_environment() const { return {}; }
  // Before the arguments are parsed. False if the work is done already.
  virtual bool start(const std::vector<std::string>& /*arguments*/, Session& /*session*/) { return true; }
  // False if the error is left to be reported as text.
  virtual bool report_usage_error(const std::string& /*command*/, const std::vector<std::string>& /*arguments*/,
                                  const std::string& /*message*/, Session& /*session*/) {
    return false;
  }
  // After the command.
  virtual void finish(Session& /*session*/) {}
};

// Returns the exit code.
int run_command_line(CommandSet& commands, Session& session, int argc, char** argv);

}  // namespace pravo::cli
