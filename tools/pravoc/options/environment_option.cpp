#include "tools/pravoc/options/environment_option.h"

#include <algorithm>
#include <cstdlib>

#include <CLI/CLI.hpp>

#include "tools/driver/compile/selected_environment.h"
#include "tools/pravoc/options/help_groups.h"

namespace pravo::cli {

namespace {

constexpr std::string_view kEnvironmentCommands[] = {
    "affected", "apply", "audit",  "compare", "console", "destroy", "drift",     "eval",  "force-unlock",
    "get",      "graph", "import", "init",    "output",  "plan",    "providers", "query", "recover",
    "refresh",  "show",  "state",  "taint",   "untaint", "why",     "workspace"};

void add_environment_option(CLI::App& command) {
  for (CLI::App* below : command.get_subcommands({})) add_environment_option(*below);
  command
      .add_option_function<std::string>("--environment", set_environment_option,
                                        "Use the state and the values of this environment of `pravoc.hcl`")
      ->type_name("NAME")
      ->group(kMainOptions);
}

}  // namespace

void add_environment_options(CLI::App& app) {
  for (CLI::App* command : app.get_subcommands({}))
    if (std::ranges::count(kEnvironmentCommands, command->get_name()) > 0) add_environment_option(*command);
}

void add_environment_filter(CLI::App& command, std::string& name) {
  command.add_option("--environment", name, "Use only the values and tags of this environment of `pravoc.hcl`")
      ->type_name("NAME")
      ->group(kMainOptions);
}

void set_environment_option(const std::string& name) {
  const std::string variable(driver::kEnvironmentVariable);
  if (name.empty())
    ::unsetenv(variable.c_str());
  else
    ::setenv(variable.c_str(), name.c_str(), 1);
}

}  // namespace pravo::cli
