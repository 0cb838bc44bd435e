// Every command lives in tools/pravoc/commands; this file reads the global options and turns faults of the command
// line into messages.
#include "tools/pravoc/program.h"

#include <fcntl.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <CLI/CLI.hpp>

#include "ir/base/large_pages.h"
#include "ir/base/working_directory.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/diagnostics.h"
#include "ir/diagnostics/load.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/exec/core/run_context.h"
#include "runtime/provider/own_providers.h"
#include "runtime/provider/plugin/reattach.h"
#include "runtime/support/log.h"
#include "tools/driver/compile/remembered.h"
#include "tools/pravoc/commands/affected.h"
#include "tools/pravoc/commands/compare.h"
#include "tools/pravoc/commands/discover.h"
#include "tools/pravoc/commands/drift.h"
#include "tools/pravoc/commands/install_commands.h"
#include "tools/pravoc/commands/schema.h"
#include "tools/pravoc/commands/unit_child.h"
#include "tools/pravoc/options/arguments.h"
#include "tools/pravoc/options/dialect_options.h"
#include "tools/pravoc/options/directory_arguments.h"
#include "tools/pravoc/options/display_flags.h"
#include "tools/pravoc/options/environment_option.h"
#include "tools/pravoc/options/help.h"
#include "tools/pravoc/options/json_into.h"
#include "tools/pravoc/options/left_out.h"
#include "tools/pravoc/options/run_flags.h"
#include "tools/pravoc/options/usage_errors.h"
#include "tools/pravoc/process/bundle.h"
#include "tools/pravoc/process/core_log.h"
#include "tools/pravoc/process/out_of_memory.h"
#include "tools/pravoc/terminal/program_name.h"
#include "tools/pravoc/terminal/session.h"
#include "tools/pravoc/terminal/streams.h"
#include "tools/pravoc/ui/json_ui.h"
#include "tools/pravoc/ui/report.h"

namespace pravo::cli {

namespace {

constexpr std::string_view kIntroduction =
    "pravoc checks, plans and applies Terraform configurations and CUE specifications.\n"
    "\n"
    "`pravoc check` proves where ephemeral and sensitive values can flow, without providers, network access or "
    "credentials. `pravoc plan` shows the changes to your infrastructure, and `pravoc apply` performs them.";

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

// Whether -json is given, as far as one can tell of arguments that were refused.
bool asks_for_json(const std::vector<std::string>& arguments) {
  const auto end = std::find(arguments.begin(), arguments.end(), "--");
  return std::any_of(arguments.begin(), end,
                     [](const auto& text) { return text == "--json" || text == "--json=true"; });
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

// Who starts a provider in a debugger wants that one, and none that would be started in its place. Empty: all is well.
std::string fault_of_reattach() {
  std::string fault;
  const char* running = std::getenv("TF_REATTACH_PROVIDERS");
  if (running != nullptr && *running != '\0') provider::parse_reattach(running, fault);
  return fault;
}

// The same for who wants providers of this program. Empty: all is well.
std::string fault_of_own_providers() {
  const std::string unknown = builtin::unknown_own_provider(Environment());
  if (unknown.empty()) return {};
  std::vector<std::string_view> names{"all"};
  for (const builtin::OwnProvider& own : builtin::own_providers()) names.push_back(own.name);
  const std::string_view near = closest_name(unknown, names);
  return fmt::format("`{}` in PRAVO_OWN_PROVIDERS is not a built-in provider; {}", unknown,
                     near.empty() ? fmt::format("valid values are {}", fmt::join(names, ", "))
                                  : fmt::format("did you mean `{}`?", near));
}

// With a key that can be guessed, a digest in the state would give a weak secret away.
std::string fault_of_write_only_key() {
  constexpr size_t kShortest = 32;
  const size_t length = Environment().get(runtime::kWriteOnlyKeyVariable).size();
  if (length == 0 || length >= kShortest) return {};
  return fmt::format("{} must have at least {} characters; `openssl rand -hex 32` makes such a key",
                     runtime::kWriteOnlyKeyVariable, kShortest);
}

void add_commands(CLI::App& app, Session& session) {
  add_check_command(app, session);
  add_affected_command(app, session);
  add_discover_command(app, session);
  add_drift_command(app, session);
  add_audit_command(app, session);
  add_init_command(app, session);
  add_get_command(app, session);
  add_validate_command(app, session);
  add_test_command(app, session);
  add_fmt_command(app, session);
  add_providers_commands(app, session);
  add_modules_command(app, session);
  add_run_commands(app, session);
  add_compare_command(app, session);
  add_show_commands(app, session);
  add_graph_command(app, session);
  add_state_commands(app, session);
  add_taint_commands(app, session);
  add_workspace_commands(app, session);
  add_unlock_command(app, session);
  add_console_command(app, session);
  add_eval_command(app, session);
  add_cue_commands(app, session);
  add_type_schema_command(app, session);
  add_functions_command(app, session);
  add_ir_command(app, session);
  add_explain_command(app, session);
  add_lsp_command(app, session);
  add_version_command(app, session);
  for (const char* name : {"output", "show", "state", "taint", "untaint", "force-unlock"})
    add_workspace_tag_option(*app.get_subcommand(name), session.tags);

  app.add_subcommand("help", "Show help for a command, for example `pravoc help plan`");
}

}  // namespace

int run_program(Session& session, int argc, char** argv) {
  exit_when_out_of_memory();
  use_large_pages();
  occupy_standard_descriptors();
  adapt_to_bundle();
  driver::is_repository_fixed = true;
  if (argc > 0) set_program_name(argv[0]);
  CLI::App app{std::string(kIntroduction), "pravoc"};
  app.require_subcommand(1);
  set_help_form(app);
  app.set_help_flag("--help,-h", "Show this help");
  app.add_flag("--no-color", session.no_color, "Disable colored output");
  std::string directory;
  app.add_option("--chdir", directory, "Switch to this working directory before running the command")->type_name("DIR");
  app.fallthrough();

  // Declaring the options of all commands takes as long as a small plan.
  if (argc > 1 && is_run_command(argv[1]))
    add_run_commands(app, session, argv[1]);
  else
    add_commands(app, session);
  add_dialect_option(app, stands_in_for());
  add_environment_options(app);
  add_static_variable_options(app, session);
  add_display_flags(app, session.display);
  JsonInto json_into(app, session);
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
  std::string fault = fault_of_reattach();
  if (fault.empty()) fault = fault_of_own_providers();
  if (fault.empty()) fault = fault_of_write_only_key();
  if (!fault.empty()) return fail_before_parsing(session, diag::InvalidEnvironment.kind, fault);
  rewrite_version(arguments);
  if (arguments.empty()) arguments.emplace_back("--help");
  if (hand_over_output(arguments, session)) return exit_code(session);
  open_core_log();
  write_log(runtime::LogLevel::Info,
            fmt::format("pravoc {}, command `{}`", PRAVO_VERSION, find_command(app, arguments).words));

  try {
    // Otherwise `login -help` would show the general help.
    if (const std::string why = left_out_message(arguments.front()); !why.empty()) throw CLI::ValidationError(why);
    settle_empty_values(app, arguments);
    enter_root_operand(app, arguments, session);
    std::vector<std::string> reversed(arguments.rbegin(), arguments.rend());
    app.parse(reversed);
  } catch (const CLI::CallForHelp&) {
    write_stream(stdout, help_text(app));
    return exit_code(session);
  } catch (const CLI::ParseError& error) {
    const std::string message = usage_error(app, arguments, error);
    std::string command = find_command(app, arguments).words;
    // Who reads what a run does reads there that it does nothing.
    if (is_run_command(command) && asks_for_json(arguments)) {
      JsonUi(session).usage_error(message);
      return kError;
    }
    if (!command.empty()) command += ' ';
    report_usage_error(session, message);
    session.err().write(fmt::format("Run `pravoc {}-help` for usage.\n", command));
    return kError;
  }
  if (session.exit_code == kError && !session.display.entered.empty())
    print_note(fmt::format("the paths and commands above are relative to `{}`", printable(session.display.entered)));
  if (!json_into.finish())
    report_error(session, diag::OutputNotWritten.kind, "the file of -json-into could not be written completely");
  write_log(runtime::LogLevel::Info, fmt::format("exiting with code {}", session.exit_code));
  return exit_code(session);
}

}  // namespace pravo::cli
