#include "tools/driver/review/review.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <llvm/ADT/STLExtras.h>
#include <llvm/ADT/StringExtras.h>

#include "ir/base/check.h"
#include "ir/diagnostics/commands.h"
#include "ir/program/cue_addresses.h"
#include "ir/program/language_traits.h"
#include "ir/program/target.h"
#include "runtime/builtin/terraform/other_states.h"
#include "runtime/show/audit.h"
#include "runtime/show/change_text.h"
#include "runtime/show/drift.h"
#include "runtime/show/invocations.h"
#include "runtime/show/likely_moves.h"
#include "runtime/show/losses.h"
#include "runtime/support/visible.h"
#include "tools/driver/compile/root_description.h"

namespace pravo::driver {

namespace {

// Only its colour tells the mark of a line from a `-` that starts a line of a string, so diffs are rendered in colour.
ReviewLine uncolored_line(std::string_view colored) {
  ReviewLine line;
  std::string text;
  for (size_t at = 0; at < colored.size();) {
    const size_t end = colored[at] == '\033' ? colored.find('m', at) : std::string_view::npos;
    if (end == std::string_view::npos) {
      text += colored[at++];
      continue;
    }
    at = end + 1;
    const size_t first = colored.find_first_not_of(' ', at);
    const bool leads = text.find_first_not_of(' ') == std::string::npos && first != std::string_view::npos;
    if (leads && std::string_view("+-~").find(colored[first]) != std::string_view::npos &&
        colored.substr(first + 1).starts_with('\033')) {
      line.mark = colored[first];
      line.column = text.size() + first - at;
    }
  }
  line.text = runtime::visible(text);
  return line;
}

std::vector<ReviewLine> uncolored_lines(std::string_view colored) {
  std::vector<ReviewLine> lines;
  while (!colored.empty()) {
    const size_t end = std::min(colored.find('\n'), colored.size());
    lines.push_back(uncolored_line(colored.substr(0, end)));
    colored.remove_prefix(std::min(end + 1, colored.size()));
  }
  return lines;
}

std::string listed_diff(const runtime::PublishedPlan& plan, const runtime::ListedChange& change,
                        const runtime::RenderOptions& options) {
  if (const auto* output = std::get_if<const runtime::OutputChange*>(&change.source))
    return runtime::output_diff(plan, **output, options);
  if (const auto* invocation = std::get_if<const runtime::ActionInvocation*>(&change.source))
    return runtime::invocation_block(plan, **invocation, options);
  if (std::holds_alternative<const runtime::DeferredChange*>(change.source)) return {};
  const bool is_drift =
      change.row.kind == runtime::RowKind::Drift || plan.whole().mode == runtime::PlanMode::RefreshOnly;
  return runtime::change_diff(plan, *std::get<const runtime::InstanceChange*>(change.source), is_drift, options);
}

runtime::RenderOptions diff_options(const runtime::Plan& plan, runtime::RegistrySchemas& schemas) {
  runtime::RenderOptions options;
  options.color = true;
  options.schemas = &schemas;
  options.syntax = traits_of(plan.addresses()).values;
  return options;
}

void add_review_changes(Review& review, const runtime::PublishedPlan& published, runtime::RegistrySchemas& schemas) {
  const runtime::Plan& plan = published.whole();
  const runtime::RenderOptions options = diff_options(plan, schemas);
  const std::vector<runtime::InstanceChange> drift = runtime::drift_to_tell(plan);
  for (runtime::ListedChange& change : runtime::list_changes(published, drift, runtime::ReasonDetail::Full)) {
    const std::string diff = listed_diff(published, change, options);
    review.changes.push_back({std::move(change.row), uncolored_lines(diff)});
  }
  for (const runtime::InstanceChange& change : plan.changes)
    if (!change.is_news() && change.address.resource.mode == ResourceMode::Managed) ++review.unchanged;
}

void add_review_warnings(Review& review, const runtime::PublishedPlan& published) {
  const runtime::Plan& plan = published.whole();
  auto warn = [&](std::string sentence, std::string_view detail = {}) {
    review.warnings.push_back({std::move(sentence), runtime::visible_line(detail)});
  };
  auto listed = [](const std::vector<TargetAddress>& addresses) {
    std::string out;
    for (const TargetAddress& address : addresses) out += (out.empty() ? "" : ", ") + address.to_string();
    return out;
  };
  for (const std::string& line : runtime::data_destroy_lines(plan)) warn(std::string(runtime::kDestroysData), line);
  add_review_findings(review, plan.review.findings);
  // Earlier releases recorded neither the root nor the errors.
  const bool has_errors = plan.errored && !plan.review.root.empty();
  if (plan.errored && !has_errors) warn("This plan is incomplete because planning failed. It cannot be applied.");
  if (plan.is_invoke())
    warn("This plan only updates the state and invokes:", listed(plan.targets));
  else if (!plan.targets.empty())
    warn("This plan is incomplete because -target limits it to:", listed(plan.targets));
  if (!plan.excludes.empty()) warn("This plan is incomplete because -exclude leaves out:", listed(plan.excludes));
  if (!plan.deferrals.empty())
    warn("This plan is incomplete. A later round may change or destroy the deferred objects.");
  if (plan.mode == runtime::PlanMode::Destroy) warn("This plan was created with -destroy.");
  if (plan.mode == runtime::PlanMode::RefreshOnly && !plan.is_invoke())
    warn("This plan only updates the state (-refresh-only).");
  if (plan.unread > 0) warn(std::string(runtime::kUnreadDrift), runtime::count_graph(plan).summary());
  const runtime::LikelyMoves likely = runtime::likely_moves(plan);
  for (const runtime::LikelyMove& move : likely.moves)
    warn("This looks like a rename; declare a move to keep the object:", fmt::format("{} -> {}", move.from, move.to));
  if (!likely.left_out.empty()) warn("These would be destroyed even with those moves:", choices({}, likely.left_out));
  for (const runtime::InstanceChange& change : plan.changes)
    if (runtime::destroys_imported(change))
      warn("This plan imports an object and then destroys it:", change.address.to_string());
  const auto shown = [&](const std::string& text) { return published.message(text); };
  for (const runtime::CheckRecord& check : plan.checks)
    for (const runtime::CheckObject& object : check.objects)
      if ((object.status == runtime::CheckStatus::Fail || object.status == runtime::CheckStatus::Error) &&
          (check.kind == runtime::CheckKind::Check || !has_errors))
        warn(object.status == runtime::CheckStatus::Fail ? "A condition failed:" : "A condition has an error:",
             fmt::format("{}{}{}", object.address, object.messages.empty() ? "" : ": ",
                         llvm::join(llvm::map_range(object.messages, shown), "; ")));
}

runtime::PreflightResults findings_first(const runtime::PublishedPlan& plan) {
  runtime::PreflightResults results = plan.whole().preflight;
  using Status = runtime::PreflightStatus;
  constexpr std::array kOrder = {Status::Failed, Status::Warned, Status::NotChecked, Status::Waiting, Status::Passed};
  std::stable_sort(results.checks.begin(), results.checks.end(), [&](const auto& a, const auto& b) {
    return std::ranges::find(kOrder, a.status) < std::ranges::find(kOrder, b.status);
  });
  for (runtime::PreflightResult& result : results.checks) {
    result.message = plan.message(result.message);
    for (std::string* text : {&result.address, &result.rule, &result.message}) *text = runtime::visible_line(*text);
  }
  return results;
}

std::string stored_reason(const runtime::RecordedSecret& secret) {
  using Reason = runtime::RecordedSecret::Reason;
  std::string out = secret.reason == Reason::Copy     ? "contains " + secret.copy_of
                    : secret.reason == Reason::Store  ? "kept by a store block"
                    : secret.reason == Reason::Schema ? "marked sensitive by the provider"
                                                      : "marked sensitive in the configuration";
  if (!secret.write_only.empty())
    out += fmt::format("; the write-only argument {} is not stored", secret.write_only);
  else if (!secret.ephemeral.empty())
    out += fmt::format("; the ephemeral resource {} is not stored", secret.ephemeral);
  return runtime::visible_line(out);
}

void add_stored_secrets(Review& review, const runtime::Plan& plan, provider::Registry& providers) {
  const runtime::SecretCopies declared = runtime::declared_secrets(plan, providers);
  std::set<std::string> earlier;
  for (const runtime::RecordedSecret& secret : runtime::audit_state(plan.prior, providers))
    earlier.insert(secret.address + secret.place);
  std::map<std::string, bool> written;  // whether it is imported, which puts it into the prior state
  for (const runtime::InstanceChange& change : plan.changes)
    if (change.is_news() && !change.after.is_null()) written[change.address.to_string()] = change.is_import();
  for (const runtime::OutputChange& change : plan.outputs)
    if (change.action != runtime::Action::NoOp && !change.after.is_null()) written["output." + change.name] = false;
  for (runtime::RecordedSecret& secret : runtime::audit_plan(plan, providers)) {
    const bool is_new = written.contains(secret.address) && (written[secret.address] || secret.is_added_to_set ||
                                                             !earlier.contains(secret.address + secret.place));
    // A path can lead through a key that is a copy.
    if (declared.find(secret.place) != nullptr) secret.place.clear();
    if (declared.find(secret.copy_of) != nullptr) secret.copy_of = "another secret";
    review.stored.push_back({runtime::visible_line(secret.address + secret.place), stored_reason(secret), is_new});
  }
}

void redact_instance_keys(Review& review, const runtime::PublishedPlan& plan) {
  const auto redact = [&](auto&... texts) { ((texts = plan.without_keys(std::move(texts))), ...); };
  for (ReviewChange& change : review.changes) {
    redact(change.address, change.block);
    for (std::string& reason : change.reasons) redact(reason);
    if (!change.diff.empty()) redact(change.diff.front().text);
  }
  for (ReviewWarning& warning : review.warnings) redact(warning.detail);
  for (runtime::PreflightResult& result : review.preflight.checks) redact(result.address);
  for (ReviewStoredSecret& secret : review.stored) redact(secret.address, secret.reason);
}

}  // namespace

void add_review_findings(Review& review, const std::vector<runtime::PlanFinding>& findings) {
  for (const runtime::PlanFinding& finding : findings) {
    const std::string text = runtime::visible_line(finding.text());
    if (finding.severity == Severity::Error)
      review.errors.push_back(
          {"Error:",
           finding.address.empty() ? text : fmt::format("{}, {}", runtime::visible_line(finding.address), text),
           runtime::visible_line(finding.help)});
    else if (finding.id == diagnostic_id(diag::TagsChanged.kind))
      review.warnings.push_back({"Check the -t options:", runtime::visible_line(finding.message)});
    else
      review.warnings.push_back({"Planning gave a warning:", text, runtime::visible_line(finding.help)});
  }
}

std::string Review::withheld_note() const {
  std::vector<std::string> parts;
  if (withheld_secrets > 0) parts.push_back(fmt::format("{} as likely secrets", withheld_secrets));
  if (withheld_old_values > 0)
    parts.push_back(fmt::format("{} as old values whose origin the state does not record", withheld_old_values));
  if (parts.empty() || changes.empty()) return {};
  const std::string note = fmt::format("Values withheld, changed or not: {}.", fmt::join(parts, ", and "));
  if (withheld_secrets == 0) return note + " An apply with pravoc records it for the objects that remain.";
  if (guesses.empty())
    return note + " They come from sensitive values, look like credentials, or were hidden at the last apply.";
  return note + ' ' + guesses_note(std::vector(guesses.begin(), guesses.end()));
}

std::string guesses_note(std::span<const std::string> guesses) {
  const std::span<const std::string> named = guesses.first(std::min<size_t>(guesses.size(), 30));
  return fmt::format(
      "Taken for secrets: `{}`{}. To correct a guess, add it to `public_names` in `pravoc.hcl`, and plan again.",
      fmt::join(named, "`, `"), named.size() == guesses.size() ? "" : " and more");
}

size_t Review::count(runtime::RowKind kind) const {
  return static_cast<size_t>(std::ranges::count(changes, kind, &ReviewChange::kind));
}

Review review_plan(const runtime::PublishedPlan& published, runtime::RegistrySchemas& schemas) {
  const runtime::Plan& plan = published.whole();
  const runtime::Redactions& redactions = published.redactions();
  PRAVOC_CHECK(redactions.is_present);
  Review review;
  add_stored_secrets(review, plan, schemas.registry());
  review.withheld_secrets = redactions.secrets;
  review.withheld_old_values = redactions.old_values;
  // Markdown quotes these as they are.
  for (const std::string& name : redactions.guesses)
    if (name.find('`') == std::string::npos) review.guesses.insert(runtime::visible_line(name));
  review.root = runtime::visible_line(with_environment(plan.review.root, plan.environment));
  review.failed = plan.errored;
  review.partial = plan.partial() && !plan.is_invoke();
  review.summary = plan.review.is_refused() ? std::string(runtime::kPlanRefused)
                   : plan.errored           ? "Planning failed."
                                            : runtime::plan_summary(plan);
  review.moves = published.without_keys(runtime::render_likely_moves(plan));
  if (const std::string moves = runtime::moves_summary(plan); !moves.empty() && !plan.errored)
    review.summary += ' ' + moves;
  review.workspace = runtime::visible_line(plan.workspace);
  review.created = runtime::visible_line(plan.created);
  review.specification = is_cue(plan.addresses());
  review.preflight = findings_first(published);
  add_review_warnings(review, published);
  add_review_changes(review, published, schemas);
  redact_instance_keys(review, published);
  return review;
}

std::vector<ReviewChange> review_drift(const runtime::PublishedPlan& plan,
                                       const std::vector<runtime::InstanceChange>& drift,
                                       runtime::RegistrySchemas& schemas) {
  Review review;
  for (runtime::ListedChange& listed : runtime::list_changes(plan, drift, runtime::ReasonDetail::Brief)) {
    if (listed.row.kind != runtime::RowKind::Drift) continue;
    ReviewChange& row = review.changes.emplace_back(ReviewChange{std::move(listed.row), {}});
    if (row.is_gone) continue;
    const runtime::InstanceChange& change = *std::get<const runtime::InstanceChange*>(listed.source);
    for (size_t i = 0; i < change.after.length(); ++i)
      if (!change.after.element(i).equals_raw(change.before.element(i)))
        row.drifted.emplace_back(change.after.key(i).view());
    row.diff = uncolored_lines(runtime::change_diff(plan, change, true, diff_options(plan.whole(), schemas)));
  }
  redact_instance_keys(review, plan);
  return std::move(review.changes);
}

}  // namespace pravo::driver
