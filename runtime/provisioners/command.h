// Commands of this machine: started, listened to, stopped.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "runtime/provisioners/provisioner.h"

namespace pravo::runtime {

struct Command {
  std::vector<std::string> arguments;  // the first is the program, looked for in PATH
  std::string directory;               // empty: the current one
  std::vector<std::string> variables;  // "NAME=VALUE", added to the environment of the run
};

// Cuts what arrives in pieces into lines. A carriage return ends one, too: progress bars have no other end.
class LineCutter {
 public:
  explicit LineCutter(ProvisionerOutput& output) : output_(output) {}
  void add(std::string_view piece);
  // What has no line end yet: the command waits, or has ended.
  void flush();
  bool pending() const { return !line_.empty(); }

 private:
  ProvisionerOutput& output_;
  std::string line_;
  bool after_return_ = false;
};

// Runs a command with both of its outputs going to `output` and no input. When the user asks to stop it is told so, as
// a terminal would; when asked again it has to end. Background jobs are waited for until they close those outputs,
// or until the user asks to stop.
ProvisionerResult run_command(const Command& command, const ProvisionerWorld& world, ProvisionerOutput& output);

}  // namespace pravo::runtime
