#include "tools/pravoc/commands/recover.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <llvm/ADT/StringRef.h>

#include "ir/base/working_directory.h"
#include "ir/diagnostics/runtime.h"
#include "runtime/support/visible.h"
#include "tools/driver/run/recover.h"
#include "tools/pravoc/commands/run_session.h"
#include "tools/pravoc/formats/recover_output.h"
#include "tools/pravoc/ui/ask.h"

namespace pravo::cli {

namespace {

using driver::RecoveryAction;

// ADDRESS or ADDRESS=ID. Both an instance key and an id may contain `=`. An empty id, as from an unset shell variable,
// leaves an address that matches nothing.
driver::RecoveryRequest parse_decision(RecoveryAction action, const std::string& text, const AddressSyntax& syntax) {
  for (size_t i = 0; i + 1 < text.size(); ++i)
    if (text[i] == '=' && syntax.parse_instance(text.substr(0, i)))
      return {action, text.substr(0, i), text.substr(i + 1)};
  return {action, text};
}

// Dismissals come last, so that one of a resource or a module takes what the other options leave.
std::vector<driver::RecoveryRequest> parse_decisions(const RunOptions& options, const AddressSyntax& syntax) {
  std::vector<driver::RecoveryRequest> out;
  out.reserve(options.adopt.size() + options.replace.size() + options.dismiss.size());
  for (const std::string& text : options.adopt) out.push_back(parse_decision(RecoveryAction::Adopt, text, syntax));
  for (const std::string& text : options.replace) out.push_back(parse_decision(RecoveryAction::Replace, text, syntax));
  for (const std::string& text : options.dismiss) out.push_back({RecoveryAction::Dismiss, text});
  return out;
}

// The options with which a printed command reaches the same state and configuration. The value of a `-var` may be
// secret.
std::string repeated_options(const RunOptions& options, const Environment& environment) {
  std::string out;
  const auto add = [&](std::string_view name, std::string_view value) {
    if (!value.empty()) out += fmt::format(" -{}={}", name, runtime::shell_word(value));
  };
  if (std::error_code ignored; !std::filesystem::equivalent(original_directory(environment), ".", ignored))
    add("chdir", environment.absolute_directory());
  add("state", options.state_path);
  for (const std::string& tag : options.tags) out += " -t " + runtime::shell_word(tag);
  for (const frontend::VarArgument& one : options.variables)
    if (one.is_file) add("var-file", one.text);
  return out;
}

// Asks until an answer is accepted. False at the end of the input, or after an interrupt.
bool ask_for_decision(Session& session, driver::Run& run, driver::Recoverer& recoverer,
                      const runtime::UnconfirmedCreate& create) {
  static const std::map<llvm::StringRef, RecoveryAction> kActions = {
      {"adopt", RecoveryAction::Adopt}, {"replace", RecoveryAction::Replace}, {"dismiss", RecoveryAction::Dismiss}};
  const auto prompt = [&] {
    session.out().write("adopt [NUMBER], replace [NUMBER], dismiss or skip?\n  Enter a value: ");
  };
  while (const std::optional<std::string> answer = read_answer(prompt, false)) {
    const auto [word, argument] = llvm::StringRef(*answer).trim().split(' ');
    if (word == "skip") return true;
    size_t number = 0;
    const bool is_number =
        !argument.trim().getAsInteger(10, number) && number > 0 && number <= create.candidates.size();
    if (!kActions.contains(word) || !(argument.empty() || is_number)) {
      session.out().write("Type one of the four words in full. NUMBER is that of a candidate above.\n");
      continue;
    }
    if (recoverer.decide(create, kActions.at(word), is_number ? &create.candidates[number - 1] : nullptr)) return true;
    // A refused answer does not fail the run.
    run.host().listener.report(run.compilation(), std::exchange(run.diags, {}));
  }
  run.diags.emit({}, diag::RecoveryUnanswered);
  return false;
}

bool recover_creates(Session& session, driver::Run& run, const RunOptions& options) {
  const auto requests = parse_decisions(options, run.addresses());
  const bool asks = requests.empty() && variable_asker(session, options.input && !options.json) != nullptr;
  const bool writes = asks || !requests.empty();
  driver::Recoverer recoverer(run);
  if (!recoverer.survey(writes ? runtime::Recovery::Written : runtime::Recovery::InMemory, requests) || !run.report())
    return false;
  const auto repeated = asks ? std::nullopt : std::optional(repeated_options(options, run.host().environment));
  if (!asks && !options.json && std::ranges::any_of(recoverer.creates(), needs_id) &&
      !std::ranges::all_of(options.variables, &frontend::VarArgument::is_file))
    session.out().write("Add your -var options to any command below.\n\n");
  for (const runtime::UnconfirmedCreate& create : recoverer.creates()) {
    if (!options.json) session.out().write(unconfirmed_text(recoverer, create, repeated));
    const bool is_settled = create.status == runtime::UnconfirmedCreate::Status::Settled;
    if (asks && !is_settled && !ask_for_decision(session, run, recoverer, create)) return false;
  }
  if (!std::ranges::all_of(requests, [&](const auto& request) { return recoverer.decide(request); }) ||
      (writes && !recoverer.save()))
    return false;
  session.out().write(options.json ? recovery_json(recoverer) : recovery_summary(recoverer));
  return true;
}

}  // namespace

bool run_recover(const RunOptions& options, Session& session) {
  RunOptions quiet = options;
  // Standard output is the document alone, and diagnostics are text.
  quiet.json = false;
  quiet.input = options.input && !options.json;
  const RunSession terminal(session, quiet);
  const driver::RunSettings& settings = options;
  const std::unique_ptr<driver::Run> run = driver::open_recovery(settings, terminal.host);
  if (run && recover_creates(session, *run, options)) return run->close();
  if (options.json) session.out().write(failed_recovery_json());
  return false;
}

}  // namespace pravo::cli
