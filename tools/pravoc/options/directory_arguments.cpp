#include "tools/pravoc/options/directory_arguments.h"

#include <filesystem>
#include <utility>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "ir/base/working_directory.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/language.h"
#include "tools/driver/repository/directories.h"
#include "tools/pravoc/options/arguments.h"
#include "tools/pravoc/terminal/terminal.h"

namespace pravo::cli {

void add_directory_arguments(CLI::App& command, std::vector<std::string>& arguments, std::string_view noun) {
  // Other words stay unexpected arguments, which are not quoted after -var: one may be the value of a variable.
  const auto names_directory = [](const std::string& text) {
    std::error_code ignored;
    return repository::pattern_directory(text) || std::filesystem::is_directory(text, ignored) ? "" : "no directory";
  };
  command.validate_positionals();
  command
      .add_option(
          "DIR", arguments,
          fmt::format("Directories to use instead of the current one; DIR/... selects every {} in and below DIR", noun))
      ->check(names_directory);
}

void enter_only_directory(std::vector<std::string>& arguments, const std::vector<std::string*>& paths,
                          Session& session) {
  if (arguments.size() != 1 || repository::pattern_directory(arguments[0])) return;
  for (std::string* path : paths)
    if (!path->empty()) *path = std::filesystem::absolute(*path);
  session.display.entered = std::exchange(arguments, {})[0];
  std::error_code error;
  std::filesystem::current_path(session.display.entered, error);
  // `path.cwd` is then the root, as it is with `DIR/...`, even after `-chdir`.
  if (!error) error = change_process_directory(".");
  if (error)
    throw CLI::ValidationError(
        fmt::format("cannot change to directory `{}`: {}", printable(session.display.entered), error.message()));
}

void suggest_chdir(const CLI::App& app, const std::vector<std::string>& arguments) {
  const auto [end, command, words] = find_command(app, arguments);
  // The commands with -environment work on a root. `apply` gives advice of its own.
  if (command == nullptr || end == arguments.size() || words == "apply" ||
      command->get_option_no_throw("--environment") == nullptr || command->get_option_no_throw("DIR") != nullptr)
    return;
  // In a root, `output vpc` names an output even if there is a directory `vpc`.
  if (driver::has_sources(".") || !driver::has_sources(arguments.back())) return;
  // A whole command to copy would lack the user's options, such as the -target of a destroy.
  print_note(fmt::format("`{}` takes no directory; to select that root, replace the argument with `-chdir={}`", words,
                         printable(runtime::shell_word(arguments.back()))));
}

}  // namespace pravo::cli
