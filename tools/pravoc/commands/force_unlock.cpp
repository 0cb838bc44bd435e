// force-unlock: removes a remote lock. A local lock is the operating system's and ends with the process that holds it,
// so that all there is to do is to say who that is.
#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/runtime.h"
#include "tools/pravoc/commands/state_session.h"
#include "tools/pravoc/report/report.h"
#include "tools/pravoc/ui/ask.h"

namespace pravo::cli {

namespace {

struct UnlockOptions {
  std::string id;
  bool force = false;
};

void unlock_remote(const UnlockOptions& options, runtime::StateManager& state, Session& session) {
  auto ask = [&] {
    session.out().write(fmt::format(
        "Remove the lock on `{}`? If its holder is still running, two runs may change the same objects.\nType `yes` to "
        "confirm: ",
        printable(state.write_path())));
  };
  if (const auto answer = options.force ? "yes" : read_answer(ask, /*hidden=*/false); answer != "yes") {
    if (!answer)
      return report_error(session, diag::ApprovalRequired.kind,
                          "approval is required, but no input is available; use -force");
    session.err().write("The lock was not removed.\n");
    session.exit_code = kError;
    return;
  }
  Diagnostics diags;
  if (state.force_unlock(options.id, diags)) {
    session.out().write("The state is unlocked.\n");
    if (!state.keeps_journal_remotely())
      session.err().write(
          session.err().wrap("If the holder was an apply that was killed, it may have created objects that the state "
                             "lacks. Compare its log with the creates of the next plan.") +
          "\n");
  }
  report_faults(session, diags);
}

void run_unlock(const UnlockOptions& options, Session& session) {
  std::optional<runtime::StateBackend> backend =
      driver::open_current_state(state_host(session), {}, driver::PlaceUse::Manage, /*keys=*/false);
  if (!backend) return;
  runtime::StateManager file(std::move(*backend));
  if (file.is_remote()) return unlock_remote(options, file, session);
  std::optional<runtime::LockInfo> holder = file.holder();
  Diagnostics diags;
  std::string name = printable(file.write_path());
  if (!holder) {
    diags.emit({}, diag::CannotUnlock, name, "it is not locked")
        .help("a lock file left by a terminated process does not lock the state");
  } else {
    auto report = diags.emit({}, diag::CannotUnlock, name,
                             "the lock is held by a running process and is released when that process exits");
    report.help("wait for the process or stop it; `-lock=false` ignores the lock, at your own risk");
    if (!holder->id.empty())
      report.note({}, printable(fmt::format("held by {} since {} for {}, id {}", holder->who, holder->created,
                                            holder->operation, holder->id)));
    if (!holder->id.empty() && holder->id != options.id)
      report.note({}, printable(fmt::format("`{}` does not match the lock id", options.id)));
  }
  report_faults(session, diags);
}

}  // namespace

void add_unlock_command(CLI::App& app, Session& session) {
  auto* command = app.add_subcommand("force-unlock", "Remove the lock that a dead run left on a remote state");
  auto options = std::make_shared<UnlockOptions>();
  command->add_option("ID", options->id, "Lock id, as shown in the lock error")->required();
  command->add_flag("--force", options->force, "Skip the confirmation prompt");
  command->callback([options, &session] { run_unlock(*options, session); });
}

}  // namespace pravo::cli
