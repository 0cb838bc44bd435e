#include "tools/pravoc/static/command_line.h"

#include <fcntl.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "ir/base/working_directory.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/support/log.h"
#include "tools/driver/compile/remembered.h"
#include "tools/pravoc/options/arguments.h"
#include "tools/pravoc/options/dialect_options.h"
#include "tools/pravoc/options/directory_arguments.h"
#include "tools/pravoc/options/display_flags.h"
#include "tools/pravoc/options/environment_option.h"
#include "tools/pravoc/options/help.h"
#include "tools/pravoc/options/left_out.h"
#include "tools/pravoc/options/usage_errors.h"
#include "tools/pravoc/report/report.h"
#include "tools/pravoc/terminal/program_name.h"
#include "tools/pravoc/terminal/streams.h"

namespace pravo::cli {

namespace {

// A descriptor that is closed when the program starts would be given to the first file that it opens, and output would
// go there. What stands in its place reads as empty, and takes no output: that is lost, and exit_code() says so.
void occupy_standard_descriptors() {
  for (int fd = 0; fd <= 2; ++fd)
    if (::fcntl(fd, F_GETFD) == -1 && errno == EBADF) ::open("/dev/null", O_RDONLY);
}

// Results that could not be written are not results.
int exit_code(Session& session) {
  if (has_lost_output()) report_error(session, diag::OutputNotWritten.kind, "cannot write to standard output");
  return session.exit_code;
}

int fail_before_parsing(Session& session, DiagnosticKind kind, std::string message) {
  session.no_color = true;  // -no-color has not been read yet
  report_error(session, kind, std::move(message));
  return kError;
}

// `pravoc help plan` is `pravoc plan -help`. A word that is no command stays, to be reported.
void rewrite_help(const CLI::App& app, std::vector<std::string>& arguments) {
  auto word =
      std::find_if(arguments.begin(), arguments.end(), [](const std::string& a) { return !a.starts_with('-'); });
  if (word == arguments.end() || *word != "help") return;
  word = arguments.erase(word);
  const NamedCommand named = find_command(app, arguments);
  const bool unknown_subcommand = named.command != nullptr && named.end < arguments.size() &&
                                  !arguments[named.end].starts_with('-') && !named.command->get_subcommands({}).empty();
  if (word == arguments.end() || (named.command != nullptr && !unknown_subcommand)) arguments.emplace_back("--help");
}

// `-version` and `-v` in place of a command are `version`.
void rewrite_version(std::vector<std::string>& arguments) {
  const bool only_options = std::ranges::all_of(arguments, [](const std::string& a) { return a.starts_with('-'); });
  if (only_options &&
      std::ranges::any_of(arguments, [](const std::string& a) { return a == "--version" || a == "-v"; }))
    arguments.insert(arguments.begin(), "version");
}

}  // namespace

int run_command_line(CommandSet& commands, Session& session, int argc, char** argv) {
  occupy_standard_descriptors();
  driver::is_repository_fixed = true;
  if (argc > 0) set_program_name(argv[0]);
  CLI::App app{std::string(commands.introduction()), "pravoc"};
  app.require_subcommand(1);
  set_help_form(app);
  app.set_help_flag("--help,-h", "Show this help");
  app.add_flag("--no-color", session.no_color, "Disable colored output");
  std::string directory;
  app.add_option("--chdir", directory, "Switch to this working directory before running the command")->type_name("DIR");
  app.fallthrough();

  commands.add_commands(app, session, argc > 1 ? argv[1] : "");
  add_dialect_option(app, stands_in_for());
  add_environment_options(app);
  add_static_variable_options(app, session);
  add_display_flags(app, session.display);
  commands.add_last_options(app, session);
  let_last_value_win(app);

  std::vector<std::string> arguments(argv + 1, argv + argc);
  // The directory has to be changed before a command runs, and commands run while CLI11 parses.
  DirectoryArgument where = take_directory(arguments);
  if (where.fault.empty()) {
    // What is typed wins over the environment.
    if (const std::optional<std::string> broken = insert_environment_arguments(app, arguments))
      return fail_before_parsing(session, diag::InvalidEnvironment.kind,
                                 *broken + " has an unclosed quote or a trailing backslash");
    DirectoryArgument of_environment = take_directory(arguments);
    if (!where.path) where = std::move(of_environment);
    set_expression_apart(app, arguments);
    arguments = normalise_arguments(arguments);
    rewrite_help(app, arguments);
  }
  if (!where.fault.empty()) {
    report_usage_error(session, where.fault);
    session.err().write("Use the form -chdir=DIR.\n");
    return kError;
  }
  if (where.path) {
    if (const std::error_code error = change_process_directory(*where.path))
      return fail_before_parsing(session, diag::DirectoryUnreadable.kind,
                                 fmt::format("cannot change to directory `{}`: {}", *where.path, error.message()));
    session.display.chdir = *where.path;
  }
  if (const std::string fault = commands.fault_of_environment(); !fault.empty())
    return fail_before_parsing(session, diag::InvalidEnvironment.kind, fault);
  rewrite_version(arguments);
  if (arguments.empty()) arguments.emplace_back("--help");
  if (!commands.start(arguments, session)) return exit_code(session);
  write_log(runtime::LogLevel::Info,
            fmt::format("pravoc {}, command `{}`", PRAVO_VERSION, find_command(app, arguments).words));

  const std::string left_out = commands.why_left_out(arguments);
  try {
    // Otherwise `login -help` would show the general help.
    if (const std::string why = left_out_message(arguments.front()); !why.empty()) throw CLI::ValidationError(why);
    if (!left_out.empty()) throw CLI::ValidationError(left_out);
    settle_empty_values(app, arguments);
    enter_root_operand(app, arguments, session);
    std::vector<std::string> reversed(arguments.rbegin(), arguments.rend());
    app.parse(reversed);
  } catch (const CLI::CallForHelp&) {
    write_stream(stdout, help_text(app));
    return exit_code(session);
  } catch (const CLI::ParseError& error) {
    const std::string message = left_out.empty() ? usage_error(app, arguments, error) : left_out;
    std::string command = find_command(app, arguments).words;
    if (commands.report_usage_error(command, arguments, message, session)) return kError;
    if (!command.empty()) command += ' ';
    report_usage_error(session, message);
    session.err().write(fmt::format("Run `pravoc {}-help` for usage.\n", command));
    return kError;
  }
  if (session.exit_code == kError && !session.display.entered.empty())
    print_note(fmt::format("the paths and commands above are relative to `{}`", printable(session.display.entered)));
  commands.finish(session);
  write_log(runtime::LogLevel::Info, fmt::format("exiting with code {}", session.exit_code));
  return exit_code(session);
}

}  // namespace pravo::cli
