#include "tools/pravoc/options/dialect_options.h"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <CLI/CLI.hpp>

#include "tools/driver/compile/choose_dialect.h"
#include "tools/pravoc/options/arguments.h"

namespace pravo::cli {

namespace {

// With their subcommands.
constexpr std::string_view kLoadingCommands[] = {"audit",   "force-unlock", "get",      "init",  "ir",
                                                 "output",  "providers",    "show",     "state", "taint",
                                                 "untaint", "validate",     "workspace"};

void export_dialect(std::string_view variable, Dialect dialect) {
  const std::string name(variable);
  if (dialect == Dialect::NotChosen)
    ::unsetenv(name.c_str());
  else
    ::setenv(name.c_str(), std::string(dialect_keyword(dialect)).c_str(), 1);
}

}  // namespace

void set_dialect_option(Dialect dialect) { export_dialect(driver::kDialectVariable, dialect); }

void add_dialect_option(CLI::App& app, Dialect called_as) {
  export_dialect(driver::kLinkVariable, called_as);
  auto choose = [](const std::string& keyword) {
    const std::optional<Dialect> dialect = parse_dialect(keyword);
    if (!dialect) throw CLI::ValidationError("-dialect only accepts `terraform` or `opentofu`");
    set_dialect_option(*dialect);
  };
  app.add_option_function<std::string>("--dialect", choose, "Product to follow where Terraform and OpenTofu differ")
      ->type_name("NAME:{terraform,opentofu}");
}

void add_static_variable_options(CLI::App& app, Session& session) {
  std::vector<VariableOptions> all;
  for (CLI::App* command : app.get_subcommands({})) {
    if (std::ranges::count(kLoadingCommands, command->get_name()) == 0) continue;
    const std::vector<CLI::App*> below = command->get_subcommands({});
    if (below.empty() || command->get_name() == "providers") all.emplace_back(*command);
    for (CLI::App* subcommand : below) all.emplace_back(*subcommand);
  }
  // This runs before the callback of the command.
  app.parse_complete_callback([all = std::move(all), &session] {
    for (const VariableOptions& options : all)
      for (frontend::VarArgument& argument : options.values()) session.variables.push_back(std::move(argument));
  });
}

}  // namespace pravo::cli
