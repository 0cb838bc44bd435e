// state log: the runs that changed the state, newest first.
#include <algorithm>
#include <ranges>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <CLI/CLI.hpp>

#include "ir/diagnostics/commands.h"
#include "ir/diagnostics/runtime.h"
#include "tools/driver/state/address_help.h"
#include "tools/pravoc/commands/state_commands.h"
#include "tools/pravoc/commands/state_session.h"

namespace pravo::cli {

namespace {

struct LogOptions : driver::StateOptions {
  std::string address;
  bool json = false;
};

// Leaves the transactions that have changed an instance of `scope`, or may have.
void keep_changes_of(const TargetAddress& scope, const AddressSyntax& syntax, std::vector<runtime::Transaction>& log) {
  for (runtime::Transaction& entry : log)
    std::erase_if(entry.changes, [&](const auto& change) {
      const std::optional<InstanceAddress> address = syntax.parse_instance(change.first);
      return !address || !scope.contains(*address);
    });
  std::erase_if(log, [](const runtime::Transaction& entry) { return entry.changes.empty() && entry.omitted == 0; });
}

std::string transaction_line(const runtime::Transaction& entry) {
  constexpr size_t kMostChanges = 10;
  std::vector<std::string> changes;
  for (const auto& [address, action] : entry.changes | std::views::take(kMostChanges))
    changes.push_back(fmt::format("{} {}", action, address));
  if (entry.changes.size() > kMostChanges)
    changes.push_back(fmt::format("{} more that -json lists", entry.changes.size() - kMostChanges));
  if (entry.omitted > 0) changes.push_back(fmt::format("{} without a recorded address", entry.omitted));
  const runtime::Revision& revision = entry.revision;
  const std::string commit = revision.commit.empty()
                                 ? ""
                                 : "commit " + revision.commit +
                                       (revision.is_dirty || revision.has_untracked ? " with uncommitted edits" : "");
  std::string out = fmt::format("{}  {:<10}  {:<11}  serial {}  {}", entry.id, entry.operation, entry.status,
                                entry.serial, entry.who);
  for (const std::string& part : {entry.summary, commit, entry.job, fmt::format("{}", fmt::join(changes, ", "))})
    if (!part.empty()) out += "  " + part;
  return runtime::visible_line(out) + '\n';
}

void run_state_log(const LogOptions& options, Session& session) {
  std::optional<runtime::StateBackend> backend =
      driver::open_current_state(state_host(session), options, driver::PlaceUse::Read);
  if (!backend) return;
  runtime::StateManager manager(std::move(*backend));
  Diagnostics diags;
  const AddressSyntax& syntax = manager.codec().addresses();
  const std::optional<TargetAddress> scope = TargetAddress::parse(options.address, syntax);
  if (!options.address.empty() && !scope)
    diags.emit({}, diag::NotAnAddress, printable(options.address), "a module, a resource or an instance")
        .help(driver::quoting_help(options.address, syntax));
  std::optional<runtime::State> state = diags.has_errors() ? std::nullopt : manager.read(diags);
  if (state && !manager.found()) diags.emit({}, diag::NoState, printable(manager.read_path()));
  report_faults(session, diags);
  if (diags.has_errors() || !state) return;
  std::vector<runtime::Transaction>& log = state->transactions;
  std::ranges::reverse(log);
  // A run that was killed could not record its end.
  for (runtime::Transaction& entry : log)
    if (entry.status == "running" && (&entry != &log.front() || !manager.holder())) entry.status = "interrupted";
  if (!options.address.empty()) keep_changes_of(*scope, syntax, log);
  if (options.json) return session.out().write(runtime::format_log(log) + '\n');
  for (const runtime::Transaction& entry : log) session.out().write(transaction_line(entry));
  if (log.empty())
    session.err().write(
        session.err().wrap(fmt::format(
            "The state records no {}. Terraform, OpenTofu and pravoc 0.6.0 drop the log when they write the state.",
            options.address.empty() ? "run" : "change at this address")) +
        '\n');
}

}  // namespace

void add_state_log_command(CLI::App& group, Session& session) {
  auto* command = group.add_subcommand("log", "List who changed the state, newest first");
  auto options = std::make_shared<LogOptions>();
  command->add_option("ADDRESS", options->address, "Only the changes of this module, resource or instance");
  command->add_flag("--json", options->json, "Print the log as JSON");
  command->add_option("--state", options->state_path, "Read this state")->type_name("PATH");
  command->callback([options, &session] { run_state_log(*options, session); });
}

}  // namespace pravo::cli
