// The command line as Terraform's users type it: long options with one dash or two, `-name=value` or
// `-name value`. CLI11 knows two dashes only, so arguments are normalised first.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>

#include "frontend/inputs.h"

namespace pravo::cli {

// Rewrites `-name` to `--name` (single letters stay) up to a lone `--`.
std::vector<std::string> normalise_arguments(const std::vector<std::string>& arguments);

// `--name=`, as an unset variable of the shell leaves it: CLI11 would take the next word for the value, and a flag for
// true. An option of one value gets an empty one. Throws CLI::ValidationError for flags, for options that add up,
// and for the name of a state, since the run would use another state.
void settle_empty_values(const CLI::App& app, std::vector<std::string>& arguments);

// Of an option with one value the last counts, so that what is typed wins over TF_CLI_ARGS. For all commands.
void let_last_value_win(CLI::App& app);

// The words that name a command, one (`plan`) or two (`state list`): where they end in `arguments`, and the command
// itself. Before its words there are options only; null: there is no such command.
struct NamedCommand {
  size_t end = 0;
  const CLI::App* command = nullptr;
  std::string words;  // "state list"
};
NamedCommand find_command(const CLI::App& app, const std::vector<std::string>& arguments);

// The indexes of the arguments after the command that are neither options nor their values.
std::vector<size_t> find_operands(const NamedCommand& named, const std::vector<std::string>& arguments);
size_t required_operands(const CLI::App& command);

// Terraform's TF_CLI_ARGS and TF_CLI_ARGS_COMMAND (`TF_CLI_ARGS_state_list`): their words, split as a shell does, come
// after the command and before what was typed. `arguments` are not normalised yet. Returns the name of a variable
// that ends inside of quotes, or nothing.
std::optional<std::string> insert_environment_arguments(const CLI::App& app, std::vector<std::string>& arguments);

// The directory that -chdir names.
struct DirectoryArgument {
  std::optional<std::string> path;
  std::string fault;  // what is wrong with the option; empty: nothing
};

// Takes `-chdir=DIR` or `-chdir DIR`, with one dash or two, out of what was typed, wherever it stands before `--`.
DirectoryArgument take_directory(std::vector<std::string>& arguments);

// Protects the words that start with a dash but are not options. The value of an option is joined to it with `=`. An
// operand, such as the id of `import` or the expression of `eval`, goes behind `--`. `arguments` are not normalised
// yet.
void set_expression_apart(const CLI::App& app, std::vector<std::string>& arguments);

// The options -var and -var-file of a command; `values()` gives them in the order of the command line, which
// decides which of two values wins.
class VariableOptions {
 public:
  explicit VariableOptions(CLI::App& command);
  std::vector<frontend::VarArgument> values() const;

 private:
  struct State;
  std::shared_ptr<State> state_;
};

// The option -t of a command that evaluates a specification.
void add_tag_option(CLI::App& command, std::vector<std::string>& tags);
// -t for a command, or else each of its subcommands, that opens a state and evaluates no specification.
void add_workspace_tag_option(CLI::App& command, std::vector<std::string>& tags);

// A message of the parser's, with one dash before long options again.
std::string one_dash_help(std::string help);

// Whether the command of this name runs a plan or an apply. With -json, those report even a usage error as JSON.
bool is_run_command(std::string_view name);

}  // namespace pravo::cli
