// state push: a state file takes the place of the current workspace's state.
#include <iostream>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "ir/diagnostics/runtime.h"
#include "runtime/support/file_io.h"
#include "tools/driver/state/state_edits.h"
#include "tools/pravoc/commands/state_commands.h"
#include "tools/pravoc/commands/state_session.h"
#include "tools/pravoc/run_options/run_flags.h"
#include "tools/pravoc/terminal/input_lines.h"

namespace pravo::cli {

namespace {

struct PushOptions : driver::StateOptions {
  std::string path;
  bool force = false;
};

// The text that is pushed, or nothing after a fault was shown.
std::optional<std::string> read_source(const std::string& path, Session& session) {
  auto fail = [&](const std::string& why) -> std::optional<std::string> {
    Diagnostics diags;
    diags.emit({}, diag::NothingToPush, printable(why));
    report_faults(session, diags);
    return std::nullopt;
  };
  std::string text;
  if (path == "-") {
    if (read_all(std::cin, text) == InputEnd::TooLong) return fail(too_long_message(false));
  } else {
    auto contents = runtime::read_file(path);
    if (!contents) return fail(contents.error().what);
    text = std::move(*contents);
  }
  if (text.find_first_not_of(" \t\r\n") == std::string::npos)
    return fail(fmt::format("no state found: {} is empty", path == "-" ? "standard input" : fmt::format("`{}`", path)));
  return text;
}

void run_push(const PushOptions& options, Session& session) {
  std::optional<std::string> text = read_source(options.path, session);
  if (!text) return;
  const std::string name = options.path == "-" ? "standard input" : printable(options.path);
  if (!driver::push_state(state_host(session), options, std::move(*text), name, options.force))
    session.exit_code = kError;
}

}  // namespace

void add_state_push_command(CLI::App& group, Session& session) {
  auto* command = group.add_subcommand("push", "Overwrite the state with a state file");
  auto options = std::make_shared<PushOptions>();
  command->add_option("PATH", options->path, "State file to push, or `-` for standard input")->required();
  command->add_flag("--force", options->force, "Push the state even if it is older or has a different lineage");
  add_lock_flags(*command, *options);
  static bool ignored = false;
  command->add_flag("--ignore-remote-version", ignored)->group("");
  command->callback([options, &session] { run_push(*options, session); });
}

}  // namespace pravo::cli
