#include "tools/pravoc/ui/text_ui.h"

#include <fmt/format.h>
#include <llvm/ADT/STLExtras.h>

#include "ir/base/duration.h"
#include "ir/base/environment.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/show/publication.h"
#include "runtime/show/published_state.h"
#include "runtime/show/show.h"
#include "runtime/support/visible.h"
#include "tools/pravoc/report/diagnostic_list.h"
#include "tools/pravoc/report/render_text.h"
#include "tools/pravoc/report/terraform_titles.h"
#include "tools/pravoc/terminal/program_name.h"
#include "tools/pravoc/ui/show_plan.h"

namespace pravo::cli {

namespace {

using Operation = runtime::Observer::Operation;

// Not more often than anyone can see: a run may do thousands of things a second.
constexpr std::chrono::milliseconds kBetweenWrites{80};

// A plan opens its ephemeral resources in every run, which is news only if it makes the user wait.
constexpr std::chrono::seconds kQuick{2};

// tfcmt takes all text up to such a line for the warnings, or for the changes.
constexpr std::string_view kSectionRule = "\n────────────────────────────────────────\n\n";

std::string invocation_label(const runtime::ActionInvocation& invocation) {
  return fmt::format("{} (triggered by {})", object_label(invocation.address, {}),
                     invocation.trigger ? object_label(invocation.trigger->resource, {}) : "CLI");
}

struct Words {
  std::string_view doing;
  std::string_view done;
};

// What is opened and closed on the way is not among the operations that were announced.
bool is_on_the_way(Operation operation) {
  return operation == Operation::Open || operation == Operation::Renew || operation == Operation::Close;
}

Words words(Operation operation) {
  switch (operation) {
    case Operation::Refresh:
      return {"Refreshing state...", "Refresh complete"};
    case Operation::Import:
      return {"Importing...", "Import complete"};
    case Operation::Read:
      return {"Reading...", "Read complete"};
    case Operation::Create:
      return {"Creating...", "Creation complete"};
    case Operation::Update:
      return {"Modifying...", "Modifications complete"};
    case Operation::Delete:
      return {"Destroying...", "Destruction complete"};
    case Operation::Open:
      return {"Opening...", "Opening complete"};
    case Operation::Renew:
      return {"Renewing...", "Renewal complete"};
    case Operation::Close:
      return {"Closing...", "Closing complete"};
  }
  return {};
}

}  // namespace

// --- what is done

std::string TextUi::without_keys(std::string_view text) const {
  return session_.display.show_sensitive ? std::string(text) : runtime::without_keys(std::string(text), secret_keys_);
}

void TextUi::write_refreshed() {
  if (!refreshed_.empty() && !session_.display.concise) session_.out().write(without_keys(refreshed_));
  refreshed_.clear();
}

void TextUi::say(std::string_view text) {
  if (session_.display.concise) return;
  write_refreshed();
  if (!phase_.empty() && live_.possible()) {
    live_.print(without_keys(text));
    redraw(false);
  } else {
    session_.out().write(without_keys(text));
  }
}

void TextUi::redraw(bool now) {
  if (phase_.empty() || !live_.possible()) return;
  const auto time = std::chrono::steady_clock::now();
  if (!now && time - drawn_ < kBetweenWrites) return;
  drawn_ = time;
  if (preflight_requests_ > 0)
    return live_.draw({fmt::format("Pre-flight: {} request{}, {}", preflight_requests_,
                                   preflight_requests_ == 1 ? "" : "s", format_seconds(time - begun_))});
  const std::vector<RunningOperation>& running = running_.all();
  std::vector<std::string> lines;
  const size_t room = live_.room() - 1;
  // One that is left out for want of room would only be replaced by a line that says so.
  const size_t shown = running.size() <= room ? running.size() : room - 1;
  for (size_t i = 0; i < shown; ++i) {
    std::string doing(words(running[i].operation).doing);
    doing[0] = static_cast<char>(doing[0] + ('a' - 'A'));
    lines.push_back(fmt::format("  {}: {} {}", running[i].label(), doing, format_seconds(time - running[i].since)));
  }
  if (shown < running.size()) lines.push_back(fmt::format("  and {} more", running.size() - shown));
  std::string done = total_ >= done_ && total_ > 0 ? fmt::format("{} of {}", done_, total_) : fmt::format("{}", done_);
  // Before anything can be asked for, providers have to start, which takes some of them seconds.
  const size_t count = running.size() + actions_running_;
  const std::string doing = count + done_ + failed_ == 0 ? "providers are starting" : fmt::format("{} running", count);
  lines.push_back(fmt::format("{}: {} done, {}{}, {}", phase_, done,
                              failed_ == 0 ? "" : fmt::format("{} failed, ", failed_), doing,
                              format_seconds(time - begun_)));
  live_.draw(lines);
}

void TextUi::begin(std::string_view what, size_t total) {
  if (!session_.display.concise) phase_ = what;
  is_applying_ = false;
  total_ = total;
  done_ = failed_ = 0;
  begun_ = std::chrono::steady_clock::now();
  // What is over at once needs no lines that come and go.
  drawn_ = begun_;
}

void TextUi::end() {
  write_refreshed();
  phase_ = {};
  preflight_requests_ = 0;
  live_.clear();
}

void TextUi::round_started(unsigned round) {
  end();
  session_.out().write(fmt::format("\nRound {}: planning what was deferred.\n\n", round));
}

void TextUi::planning(const runtime::State& prior) {
  size_t objects = 0;
  prior.for_each([&](const runtime::StateResource& resource) {
    if (resource.address.mode != ResourceMode::Managed) return;
    for (const runtime::StateInstance& instance : resource.instances) {
      objects += (instance.current ? 1 : 0) + instance.deposed.size();
      if (!instance.current || !runtime::hides_something(instance.current->hidden)) continue;
      secret_ids_.insert({resource.address, instance.key});
      llvm::append_range(secret_keys_,
                         runtime::recorded_secret_keys({resource.address, instance.key}, instance.current->hidden));
    }
  });
  begin("Planning", objects);
}

void TextUi::approved(const runtime::Plan& plan) {
  size_t operations = plan.invocations.size();
  for (const runtime::InstanceChange& change : plan.changes)
    if (change.action != runtime::Action::NoOp && change.action != runtime::Action::Forget)
      operations +=
          runtime::is_replace(change.action) && runtime::is_destroy(change.action) && !change.keeps_deposed ? 2 : 1;
  const runtime::Redactions& redactions = plan.review.redactions;
  for (const runtime::InstanceChange& change : plan.changes)
    if (!redactions.values.empty() && redactions.values.contains(runtime::redaction_key(change, false)))
      secret_ids_.insert(change.address);
  llvm::append_range(secret_keys_, redactions.keys);
  begin("Applying", operations);
  is_applying_ = true;
}

std::string TextUi::id_suffix(const Event& event) const {
  // The id of these is their value, which may serve as a password.
  const bool is_value = event.address.resource.type == "random_string" || event.address.resource.type == "random_id";
  if (event.id.empty() || ((is_value || secret_ids_.contains(event.address)) && !session_.display.show_sensitive))
    return {};
  return fmt::format(" [id={}]", runtime::visible_line(event.id));
}

void TextUi::started(const Event& event) {
  running_.add(event);
  // Where the lines below tell it, that something is looked at is no news.
  if (event.operation == Operation::Refresh && live_.possible()) return redraw(false);
  if (is_on_the_way(event.operation) && !is_applying_) return redraw(false);
  std::string line = session_.out().paint(Style::Bold, object_label(event.address, event.deposed));
  line.append(": ").append(words(event.operation).doing);
  line += id_suffix(event);
  line += '\n';
  if (event.operation != Operation::Refresh) return say(line);
  // Looking changes nothing, so nothing is lost if a kill takes the last of these lines with it.
  refreshed_ += line;
  const auto time = running_.all().back().since;
  if (time - drawn_ < kBetweenWrites) return;
  drawn_ = time;
  write_refreshed();
}

void TextUi::completed(const Event& event) {
  if (specification != nullptr) graph_.completed(event);
  running_.remove(event);
  if (!is_on_the_way(event.operation)) ++done_;
  // That an object is still there is no news.
  if (event.operation == Operation::Refresh || event.operation == Operation::Import) return redraw(false);
  if (is_on_the_way(event.operation) && !is_applying_ && event.elapsed < kQuick) return redraw(false);
  std::string label = object_label(event.address, event.deposed);
  std::string id = event.operation == Operation::Delete ? "" : id_suffix(event);
  say(fmt::format("{}: {} after {}{}\n", session_.out().paint(Style::Bold, label), words(event.operation).done,
                  format_seconds(event.elapsed), id));
}

void TextUi::errored(const Event& event) {
  std::string label = object_label(event.address, event.deposed);
  running_.remove(event);
  if (!is_on_the_way(event.operation)) ++failed_;
  say(fmt::format("{}: {} after {}\n", session_.out().paint(Style::Bold, label),
                  session_.out().paint(Style::Error, "Failed"), format_seconds(event.elapsed)));
}

void TextUi::deferred(const InstanceAddress& address) {
  say(fmt::format("{}: Configuration unknown, deferring...\n",
                  session_.out().paint(Style::Bold, object_label(address, {}))));
}

void TextUi::ephemeral_progress(const InstanceAddress& address, std::string_view line) {
  say(fmt::format("{}: {}\n", session_.out().paint(Style::Bold, object_label(address, {})),
                  runtime::visible_line(line)));
}

void TextUi::provisioning(const ProvisionerEvent& event) {
  say(fmt::format("{}: Provisioning with '{}'...\n", session_.out().paint(Style::Bold, object_label(event.address, {})),
                  event.provisioner));
}

void TextUi::provisioner_said(const ProvisionerEvent& event) {
  say(fmt::format("{} ({}): {}\n", session_.out().paint(Style::Bold, object_label(event.address, {})),
                  event.provisioner, printable(event.text)));
}

void TextUi::provisioned(const ProvisionerEvent& event, bool good) {
  if (!good)
    say(fmt::format("{} ({}): {}\n", session_.out().paint(Style::Bold, object_label(event.address, {})),
                    event.provisioner, session_.out().paint(Style::Error, "Failed")));
}

void TextUi::action_started(const runtime::ActionInvocation& invocation) {
  ++actions_running_;
  say(session_.out().paint(Style::Bold, "Action started: " + invocation_label(invocation)) + "\n");
}

// Each line gets the prefix, so that none can pass for one of ours.
void TextUi::action_progress(const runtime::ActionInvocation& invocation, std::string_view message) {
  const std::string prefix = session_.out().paint(Style::Bold, "Action " + invocation_label(invocation));
  std::string lines;
  while (!message.empty()) {
    const std::string_view line = message.substr(0, message.find('\n'));
    if (!line.empty()) lines += fmt::format("{}: {}\n", prefix, printable(line));
    message.remove_prefix(std::min(line.size() + 1, message.size()));
  }
  if (!lines.empty()) say(lines);
}

void TextUi::action_completed(const runtime::ActionInvocation& invocation) {
  --actions_running_;
  ++done_;
  say(session_.out().paint(Style::Bold, "Action complete: " + invocation_label(invocation)) + "\n");
}

void TextUi::action_errored(const runtime::ActionInvocation& invocation, std::string_view /*error*/) {
  --actions_running_;
  ++failed_;
  say(session_.out().paint(Style::Error, "Action failed: " + invocation_label(invocation)) + "\n");
}

void TextUi::preflight_started(size_t requests) {
  preflight_requests_ = requests;
  begun_ = std::chrono::steady_clock::now();
}

void TextUi::tick() {
  write_refreshed();
  if (int count = interrupts_.take(); count > 0) {
    live_.clear();
    const std::string_view text =
        count > 1 ? "Interrupted again: asking providers to stop. Interrupt once more to exit immediately; the next "
                    "`pravoc apply` recovers completed changes from the journal."
        : process_signals().terminating->load()
            ? "Interrupted: starting no new operations, and asking providers and provisioner commands to stop."
            : "Interrupted: starting no new operations, stopping provisioner commands and waiting for running "
              "operations. Interrupt again to ask providers to stop.";
    session_.err().write("\n" + session_.err().wrap(text) + "\n");
  }
  if (session_.display.concise) return;
  if (live_.possible()) return redraw(true);
  for (const RunningOperation& running : running_.take_long_ones()) {
    std::string doing(words(running.operation).doing);
    doing[0] = static_cast<char>(doing[0] + ('a' - 'A'));
    session_.out().write(
        fmt::format("{}: Still {} [{} elapsed]\n", without_keys(running.label()), doing, format_seconds(running.told)));
  }
}

// --- what was planned and what came of it

void TextUi::report(const driver::Compilation& compilation, const Diagnostics& diags) {
  end();
  RenderContext context{compilation.sources, compilation.prefix, session_.err()};
  std::vector<Diagnostic> told = join_instances(diags, session_.display);
  if (compilation.traits().has_dialects) add_terraform_titles(told);
  std::erase_if(told, [](const Diagnostic& diagnostic) { return is_lint(diagnostic.kind); });
  const std::string out = render_list(context, session_.display, std::move(told));
  if (out.empty()) return;
  session_.err().write(out);
  has_reported_ = true;
}

void TextUi::warning(std::string_view text) {
  end();
  session_.err().write(session_.err().wrap(fmt::format("warning: {}", text)) + "\n");
  has_reported_ = true;
}

void TextUi::planned(const runtime::Plan& plan) {
  end();
  if (has_reported_ && stands_in_for() != Dialect::NotChosen) session_.out().write(kSectionRule);
  if (!plan.preflight.empty()) session_.out().write(fmt::format("Pre-flight: {}.\n\n", plan.preflight.summary()));
  runtime::RenderOptions options{session_.out().color(), session_.out().width(), schemas};
  const std::string graph = specification == nullptr ? "" : graph_.text(*specification, plan);
  options.after_summary = graph;
  options.show_sensitive = session_.display.show_sensitive;
  show_plan(plan, options, session_);
}

void TextUi::partly_planned(const runtime::Plan& plan) {
  planned(plan);
  session_.out().write("\n");
}

void TextUi::policy_satisfied(std::string_view name) {
  session_.out().write(fmt::format("Policy {} is satisfied.\n", printable(name)));
}

void TextUi::saved(std::string_view plan_file) {
  const std::string file = printable(plan_file);
  const bool automated = !Environment().get("TF_IN_AUTOMATION").empty();
  if (stands_in_for() != Dialect::NotChosen)
    session_.out().write(fmt::format("{}Saved the plan to: {}\n", kSectionRule, file));
  else if (automated)
    session_.out().write(fmt::format("\nSaved the plan to {}.\n", file));
  else
    session_.out().write(fmt::format("\nSaved the plan to {}. To apply it, run: {} apply {}\n", file,
                                     pravoc_in_same_directory(session_.display), runtime::shell_word(file)));
}

void TextUi::applied(const runtime::ApplyResult& result, bool destroy) {
  end();
  Terminal& out = session_.out();
  std::string counts =
      destroy ? fmt::format("{} destroyed", result.destroyed)
              : fmt::format("{} added, {} changed, {} destroyed", result.added, result.changed, result.destroyed);
  if (result.imported > 0) counts = fmt::format("{} imported, {}", result.imported, counts);
  const bool counts_forgotten = result.forgotten > 0 && dialect == Dialect::OpenTofu;
  if (counts_forgotten) counts += fmt::format(", {} forgotten", result.forgotten);
  std::string_view verdict = !result.ok             ? "Apply stopped after errors."
                             : result.interrupted   ? "Apply interrupted."
                             : result.is_incomplete ? "Apply incomplete: deferred changes remain; plan again."
                             : destroy              ? "Destroy complete!"
                                                    : "Apply complete!";
  out.write(fmt::format("\n{} Resources: {}.{}{}\n",
                        out.paint(result.ok && !result.interrupted ? Style::Add : Style::Error, verdict), counts,
                        result.invoked == 0 ? "" : fmt::format(" Actions: {} invoked.", result.invoked),
                        transaction.empty() ? "" : fmt::format(" [txn {}]", transaction)));
  // On a line of its own: programs read the one above.
  if (result.forgotten > 0 && !counts_forgotten)
    out.write(fmt::format("{} removed from the state but not destroyed.\n", result.forgotten));
  if (const size_t skipped = total_ - std::min(total_, done_ + failed_);
      is_applying_ && (!result.ok || result.interrupted) && failed_ + skipped > 0)
    out.write(fmt::format("Operations: {} failed, {} not started.\n", failed_, skipped));
  if (!result.ok || destroy) return;
  runtime::State shown;
  shown.addresses = result.state.addresses;
  shown.outputs = result.state.outputs;
  if (!session_.display.show_sensitive) runtime::withhold_secrets(shown);
  std::string outputs = runtime::render_outputs(shown, session_.display.show_sensitive);
  if (!outputs.empty()) out.write("\nOutputs:\n\n" + outputs);
}

}  // namespace pravo::cli
