// taint and untaint: whether the next plan replaces an instance.
#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "tools/driver/state/state_edits.h"
#include "tools/pravoc/commands/state_session.h"
#include "tools/pravoc/run_options/run_flags.h"

namespace pravo::cli {

namespace {

void run_taint(const driver::TaintRequest& options, bool tainted, Session& session) {
  const auto [ok, address] = driver::set_tainted(state_host(session), options, tainted);
  if (!ok)
    session.exit_code = kError;
  else if (!address)
    session.err().write(fmt::format("warning: `{}` is not in the state; ignored because -allow-missing is set\n",
                                    printable(options.address)));
  else
    session.out().write(fmt::format("Resource instance {} has been {}.\n", address->to_string(),
                                    tainted ? "marked as tainted" : "successfully untainted"));
}

}  // namespace

void add_taint_commands(CLI::App& app, Session& session) {
  for (bool tainted : {true, false}) {
    auto* command = tainted ? app.add_subcommand("taint", "Mark a resource instance to be replaced by the next apply")
                            : app.add_subcommand("untaint", "Remove the tainted status from a resource instance");
    auto options = std::make_shared<driver::TaintRequest>();
    command->add_option("ADDRESS", options->address, "Address of the resource instance")->required();
    command->add_flag("--allow-missing", options->allow_missing, "Succeed even if the instance is not in the state");
    add_lock_flags(*command, *options);
    command->add_option("--state", options->state_path, "Modify this state file")->type_name("FILE");
    command
        ->add_option("--state-out", options->state_out_path, "Write the new state to this file instead of the original")
        ->type_name("FILE");
    command
        ->add_option("--backup", options->backup_path, "Write the state backup to this file; `-` disables the backup")
        ->type_name("FILE");
    static bool ignored = false;
    command->add_flag("--ignore-remote-version", ignored)->group("");
    command->callback([options, tainted, &session] { run_taint(*options, tainted, session); });
  }
}

}  // namespace pravo::cli
