// state rm, mv, replace-provider, dismiss: changes of what a state records. Nothing that exists is touched; a state
// that changes is kept as a backup with its date.

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "frontend/terraform/load/address.h"
#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/runtime.h"
#include "ir/value/json_codec.h"
#include "runtime/state/edit.h"
#include "runtime/support/visible.h"
#include "tools/driver/state/state_edits.h"
#include "tools/pravoc/commands/state_commands.h"
#include "tools/pravoc/commands/state_session.h"
#include "tools/pravoc/run_options/run_flags.h"
#include "tools/pravoc/ui/ask.h"

namespace pravo::cli {

namespace {

struct ChangeOptions : driver::MoveRequest {
  bool auto_approve = false;
  std::vector<std::string> addresses;
};

void run_remove(const ChangeOptions& options, Session& session) {
  const auto state = driver::StateSession::open(state_host(session), options, "state-rm", driver::StateAccess::Edit);
  if (!state || !state->require_found()) return;
  std::vector<InstanceAddress> instances;
  std::vector<std::string> missing;
  for (const std::string& text : options.addresses) {
    std::optional<StateAddress> target = driver::parse_target(text, *state->state.addresses, state->diags);
    if (!target) continue;
    std::vector<InstanceAddress> more = runtime::instances_of(state->state, *target);
    if (more.empty()) missing.push_back(text);
    instances.insert(instances.end(), more.begin(), more.end());
  }
  if (state->flush()) return;
  std::string out;
  for (const InstanceAddress& address : instances)
    out += fmt::format("{} {}\n", options.dry_run ? "Would remove" : "Removed", address.to_string());
  if (options.dry_run) {
    session.out().write(out.empty() ? "Would have removed nothing.\n" : out);
    return;
  }
  if (instances.empty()) {
    for (const std::string& text : missing) runtime::report_missing(state->state, printable(text), state->diags);
    state->flush();
    return;
  }
  for (const std::string& text : missing)
    session.err().write(fmt::format("warning: `{}` is not in the state\n", printable(text)));
  runtime::forget(state->state, instances);
  if (!state->save()) return;
  session.out().write(out + fmt::format("Successfully removed {} resource instance(s).\n", instances.size()));
}

std::string in_quotes(std::string_view text) {
  std::string out;
  append_json_string(out, text, false);
  return out;
}

void run_move(const ChangeOptions& options, Session& session) {
  const auto moved = driver::move_in_state(state_host(session), options);
  if (!moved) return;
  std::string out;
  for (const runtime::MovedObject& object : *moved)
    out += fmt::format("{} {} to {}\n", options.dry_run ? "Would move" : "Move", in_quotes(object.from),
                       in_quotes(object.to));
  if (!options.dry_run) out += fmt::format("Successfully moved {} object(s).\n", moved->size());
  session.out().write(out);
}

// `hashicorp/aws` as states name it. Nothing after a fault was shown.
std::optional<std::string> full_provider_address(const std::string& text, Session& session) {
  load::ProviderSource source = load::parse_provider_source(text, driver::directory_dialect(".", Environment()));
  if (source.fault.empty()) return source.address;
  Diagnostics diags;
  diags.emit({}, diag::NotAnAddress, printable(text), "a provider: " + printable(source.fault)).help("");
  report_faults(session, diags);
  return std::nullopt;
}

void run_replace_provider(const ChangeOptions& options, Session& session) {
  std::optional<std::string> from = full_provider_address(options.from, session);
  std::optional<std::string> to = full_provider_address(options.to, session);
  if (!from || !to) return;
  const auto state =
      driver::StateSession::open(state_host(session), options, "state-replace-provider", driver::StateAccess::Edit);
  if (!state || !state->require_found()) return;
  std::vector<std::string> changed = runtime::replace_provider(state->state, *from, *to);
  if (changed.empty()) {
    session.out().write("No matching resources found.\n");
    return;
  }
  std::string out = fmt::format("Provider {} will be replaced with {} for these resources:\n\n", *from, *to);
  for (const std::string& address : changed) out += "  " + address + "\n";
  session.out().write(out);
  if (!options.auto_approve) {
    std::optional<std::string> answer = read_answer(
        [&] { session.out().write("\nApply these changes to the state? Type `yes` to confirm: "); }, /*hidden=*/false);
    if (!answer) {
      state->diags.emit({}, diag::ApprovalRequired, "no input is available; use -auto-approve");
      state->flush();
      return;
    }
    if (*answer != "yes") {
      session.out().write("Nothing was changed.\n");
      return;
    }
  }
  if (!state->save(*from != *to)) return;
  session.out().write(fmt::format("\nSuccessfully replaced provider for {} resources.\n", changed.size()));
}

void run_dismiss(const ChangeOptions& options, Session& session) {
  const auto state =
      driver::StateSession::open(state_host(session), options, "state-dismiss", driver::StateAccess::Write);
  if (!state) return;
  for (const std::string& written : options.addresses) {
    const std::string text = printable(written);
    if (state->file().dismiss_unconfirmed(written, state->diags) == size_t{0})
      state->diags.emit({}, diag::NothingToDismiss, text);
    if (state->flush()) return;
    session.out().write(fmt::format("Dismissed the warning about {}.\n", text));
  }
}

void add_change_flags(CLI::App& command, ChangeOptions& options) {
  command.add_option("--state", options.state_path, "Modify this state file")->type_name("FILE");
  command
      .add_option("--backup", options.backup_path,
                  "Write the backup to this file instead of a timestamped file next to the state")
      ->type_name("FILE");
  add_lock_flags(command, options);
  // Only workspaces with remote execution check the version, and pravoc does not write those.
  static bool ignored = false;
  command.add_flag("--ignore-remote-version", ignored)->group("");
}

}  // namespace

void add_state_changing_commands(CLI::App& group, Session& session) {
  {
    auto* command =
        group.add_subcommand("rm", "Remove resource instances from the state without destroying them; also `remove`")
            ->alias("remove");
    auto options = std::make_shared<ChangeOptions>();
    command->add_option("ADDRESS", options->addresses, "Addresses of the modules, resources or instances to remove")
        ->required();
    command->add_flag("--dry-run", options->dry_run, "List the instances to remove without changing the state");
    add_change_flags(*command, *options);
    command->callback([options, &session] { run_remove(*options, session); });
  }
  {
    auto* command =
        group.add_subcommand("mv", "Move a module, a resource or an instance to another address; also `move`")
            ->alias("move");
    auto options = std::make_shared<ChangeOptions>();
    command->add_option("SOURCE", options->from, "Address of the module, resource or instance to move")->required();
    command->add_option("DESTINATION", options->to, "New address, which must not be in use")->required();
    command->add_flag("--dry-run", options->dry_run, "List the objects to move without changing the state");
    add_change_flags(*command, *options);
    command->add_option("--state-out", options->state_out_path, "Move the objects into this state file")
        ->type_name("FILE");
    command
        ->add_option("--backup-out", options->backup_out_path, "Write the backup of the -state-out file to this file")
        ->type_name("FILE");
    command->callback([options, &session] { run_move(*options, session); });
  }
  {
    auto* command = group.add_subcommand("dismiss", "Stop warning that an object may exist without being in the state");
    auto options = std::make_shared<ChangeOptions>();
    command
        ->add_option("ADDRESS", options->addresses,
                     "Instances in the warnings `possibly-created`, or their resources or modules")
        ->required();
    command->add_option("--state", options->state_path, "Use this state file")->type_name("FILE");
    add_lock_flags(*command, *options);
    command->callback([options, &session] { run_dismiss(*options, session); });
  }
  auto* command = group.add_subcommand("replace-provider", "Replace the provider of resources in the state");
  auto options = std::make_shared<ChangeOptions>();
  command->add_option("FROM", options->from, "Current provider, such as hashicorp/aws")->required();
  command->add_option("TO", options->to, "New provider, such as registry.example.com/acme/aws")->required();
  command->add_flag("--auto-approve", options->auto_approve, "Skip the confirmation prompt");
  add_change_flags(*command, *options);
  command->add_option("--state-out", options->state_out_path, "Write the new state to this file")->type_name("FILE");
  command->callback([options, &session] { run_replace_provider(*options, session); });
}

}  // namespace pravo::cli
