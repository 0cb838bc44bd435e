// Programs that do a part of the work: git, credentials helpers, commands of the provider `local`.
#pragma once

#include <atomic>
#include <string>
#include <string_view>
#include <vector>

#include "ir/base/environment.h"

namespace pravo::install {

struct ProcessResult {
  int exit_code = -1;  // -1: it did not run, or was killed
  std::string output;
  std::string errors;  // the end of what it wrote there
  std::string fault;   // why it did not run: "there is no program `git`"
  bool ok() const { return exit_code == 0; }
};

struct ProcessOptions {
  Environment environment;
  std::vector<std::string> variables;      // "NAME=VALUE", added to it
  std::string directory;                   // to run in; empty: the current one
  std::string_view input;                  // what it can read
  bool all_errors = false;                 // keep everything that it writes to its standard error
  const std::atomic<int>* stop = nullptr;  // not 0: the program is ended, with all that it started
  // If this process is in the foreground of a terminal, that becomes the program's input and standard error. Not with
  // `stop`.
  bool may_prompt = false;
  // The program stays in our process group, so it can open the terminal itself. `stop` then ends only the program.
  bool shares_terminal = false;
};

// Whether this process is in the foreground of a terminal.
bool has_foreground_terminal();

// Runs a program of the PATH to its end.
ProcessResult run_process(const std::vector<std::string>& command, const ProcessOptions& options = {});

}  // namespace pravo::install
