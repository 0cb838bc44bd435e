// taint and untaint: whether the next plan replaces an instance.
#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "ir/diagnostics/commands.h"
#include "ir/program/cue_addresses.h"
#include "runtime/state/edit.h"
#include "tools/driver/compile/language.h"
#include "tools/pravoc/commands/state_commands.h"
#include "tools/pravoc/commands/state_session.h"
#include "tools/pravoc/options/run_flags.h"

namespace pravo::cli {

namespace {

struct TaintOptions : driver::StateOptions {
  std::string address;
  bool allow_missing = false;
};

void run_taint(const TaintOptions& options, bool tainted, Session& session) {
  Diagnostics diags;
  const bool specification = driver::is_specification_directory(".") || driver::is_state_directory(options.state_path);
  std::optional<InstanceAddress> address =
      parse_instance(options.address, specification ? cue_addresses() : terraform_addresses(), diags);
  auto refuse_unmanaged = [&](Diagnostics& into) {
    into.emit({}, diag::NotAnAddress, printable(options.address), "an instance of a managed resource")
        .help("only managed resources can be tainted");
  };
  if (address && tainted && address->resource.mode != ResourceMode::Managed) refuse_unmanaged(diags);
  report_faults(session, diags);
  if (diags.has_errors()) return;
  std::unique_ptr<StateSession> state =
      StateSession::open(session, options, tainted ? "taint" : "untaint", driver::StateAccess::Write);
  if (!state) return;
  runtime::StateResource* resource = state->state.find(address->resource);
  runtime::StateInstance* instance = resource == nullptr ? nullptr : resource->find(address->key);
  if (instance == nullptr || !instance->current) {
    if (options.allow_missing) {
      session.err().write(fmt::format("warning: `{}` is not in the state; ignored because -allow-missing is set\n",
                                      printable(options.address)));
      return;
    }
    runtime::report_missing(state->state, printable(options.address), state->diags);
    state->flush();
    return;
  }
  // A path does not tell the mode.
  if (tainted && resource->address.mode != ResourceMode::Managed) {
    refuse_unmanaged(state->diags);
    state->flush();
    return;
  }
  runtime::InstanceObject& object = *instance->current;
  if (!tainted && !object.tainted) {
    state->diags.emit({}, diag::NotTainted, address->to_string());
    state->flush();
    return;
  }
  bool changed = object.tainted != tainted || state->file().write_path() != state->file().read_path();
  object.tainted = tainted;
  if (!state->save(changed)) return;
  session.out().write(fmt::format("Resource instance {} has been {}.\n", address->to_string(),
                                  tainted ? "marked as tainted" : "successfully untainted"));
}

}  // namespace

void add_taint_commands(CLI::App& app, Session& session) {
  for (bool tainted : {true, false}) {
    auto* command = tainted ? app.add_subcommand("taint", "Mark a resource instance to be replaced by the next apply")
                            : app.add_subcommand("untaint", "Remove the tainted status from a resource instance");
    auto options = std::make_shared<TaintOptions>();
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
