#include "tools/driver/compare/deviations.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace pravo::compare {

namespace {

constexpr std::string_view kIgnoredBySetting =
    "a `lifecycle` block of `pravoc.hcl` ignores this difference, and the peer does not read that file";

// The text of a diagnostic starts with its severity, and its message ends with its id.
bool has_diagnostic(std::string_view messages, std::string_view severity, std::string_view id,
                    std::string_view subject = {}) {
  const std::string tag = fmt::format("[{}]", id);
  for (size_t end = messages.find(tag); end != std::string::npos; end = messages.find(tag, end + 1)) {
    const size_t begin = messages.rfind(fmt::format("{}: ", severity), end);
    if (begin == std::string::npos) continue;
    const std::string_view message = messages.substr(begin, end - begin);
    if (message.find("]\n") == std::string::npos && message.find(subject) != std::string::npos) return true;
  }
  return false;
}

bool changes_only_marks(const PlannedChange& change) {
  return change.actions == "update" && !change.before.equals_raw(change.after) &&
         change.before.without_deep_marks().equals_raw(change.after.without_deep_marks());
}

bool follows_another_change(const PlannedChange& change) {
  return change.reason == "replace_by_triggers" || change.reason == "read_because_dependency_pending";
}

// Whether pravoc changes no value, while both programs change a mark.
bool is_plan_of_marks(const DeviationEvidence& evidence) {
  const auto only_marks = [](const auto& entry) { return changes_only_marks(entry.second); };
  return std::ranges::any_of(evidence.peer.objects, only_marks) &&
         std::ranges::all_of(evidence.ours.objects,
                             [&](const auto& entry) { return entry.second.actions == kNoOp || only_marks(entry); });
}

bool is_targeted(const std::string& address, const std::vector<std::string>& targets) {
  return std::ranges::any_of(targets, [&](const std::string& target) {
    return address.starts_with(target) && (address.size() == target.size() ||
                                           std::string_view(".[ ").find(address[target.size()]) != std::string::npos);
  });
}

std::string_view action_deviation(const Difference& d, const PlannedChange& peer, const PlannedChange& ours,
                                  const DeviationEvidence& evidence) {
  if (!ours.hidden_arguments.empty() && d.peer != kNoOp) return kIgnoredBySetting;
  if (d.peer == kNoOp && d.pravoc == "update" && changes_only_marks(ours) && any(ours.after.deep_marks()))
    return "pravoc records a sensitive mark that the peer loses. If you go back, the peer removes it in an update, "
           "which fires `replace_triggered_by`";
  if (d.peer == "update" && d.pravoc == kNoOp && changes_only_marks(peer) && any(ours.after.deep_marks()) &&
      !any(peer.after.deep_marks()))
    return "the peer removes a sensitive mark that pravoc keeps";
  if (d.pravoc == kNoOp && follows_another_change(peer) && is_plan_of_marks(evidence))
    return "in pravoc, a change of sensitivity alone triggers no replacement and defers no read";
  const std::string subject = fmt::format("`{}`", d.address);
  if (has_diagnostic(evidence.messages, "warning", "refresh-ignored", subject))
    return "pravoc does not trust a provider with an unknown configuration that reports an object as deleted";
  if (d.pravoc == "update" && has_diagnostic(evidence.messages, "warning", "refresh-in-doubt", subject))
    return "pravoc does not let a provider with an unknown configuration hide a change";
  if (d.peer == "delete" && d.pravoc == kNoOp) {
    if (has_diagnostic(evidence.messages, "warning", "destroy-postponed", subject))
      return "a partial plan of pravoc keeps an object on which an omitted object depends";
    if (!evidence.targets.empty() && !is_targeted(d.address, evidence.targets) &&
        (d.address.starts_with("module.") || d.address.ends_with(')')))
      return "pravoc leaves untargeted objects for a plan that includes them";
  }
  return {};
}

std::string_view value_deviation(const Difference& d, const PlannedChange& ours) {
  // The AWS provider computes `tags_all` from `tags`.
  for (const std::string& argument : ours.hidden_arguments)
    if (const std::string top = d.path.substr(0, d.path.find_first_of(".[", 1));
        top == '.' + argument || top == '.' + argument + "_all")
      return kIgnoredBySetting;
  if (ours.type == "terraform_remote_state" && d.path.starts_with(".config.") && d.pravoc == "(sensitive value)")
    return "pravoc does not record the credentials of `terraform_remote_state`";
  return {};
}

}  // namespace

void name_deviations(std::vector<Difference>& differences, const DeviationEvidence& evidence) {
  const PlannedChange unplanned;
  for (Difference& d : differences) {
    const auto change_in = [&](const PlannedChanges& plan) -> const PlannedChange& {
      return plan.objects.contains(d.address) ? plan.objects.at(d.address) : unplanned;
    };
    if (d.kind == Difference::Kind::Action)
      d.deviation = action_deviation(d, change_in(evidence.peer), change_in(evidence.ours), evidence);
    else if (d.kind == Difference::Kind::Value)
      d.deviation = value_deviation(d, change_in(evidence.ours));
  }
}

std::string_view documented_refusal(std::string_view messages) {
  constexpr std::string_view kPreflight =
      "only pravoc makes pre-flight checks; -preflight=warn compares the plans anyway";
  constexpr std::string_view kMarks = "pravoc marks more values as sensitive, so the peer may accept this output";
  static constexpr std::pair<std::string_view, std::string_view> kRefusals[] = {
      {"sensitive-in-output", kMarks},
      {"sensitive-output-value", kMarks},
      {"already-exists", kPreflight},
      {"does-not-exist", kPreflight},
      {"destroy-blocked", kPreflight},
      {"value-conflict", kPreflight},
      {"preflight-rule-failed", kPreflight},
      {"dialect-in-doubt", "pravoc refuses a `removed` block on which Terraform and OpenTofu disagree"},
      {"tofu-file-differs", "pravoc refuses to ignore `.tofu` files until the dialect is chosen"},
      {"module-key-required", "pravoc refuses an address that matches nothing for lack of a module's key"},
      {"exclude-unmatched", "pravoc refuses an -exclude that matches nothing"},
      {"target-unmatched", "pravoc refuses a -target that matches nothing"},
      {"replace-unmatched", "pravoc refuses a -replace that matches nothing"},
      {"refresh-needed", "pravoc builds nothing on an object that it could not refresh"},
      {"sensitive-in-import", "pravoc refuses a sensitive import id"},
      {"provider-config-unknown", "pravoc does not destroy through a provider whose configuration is unknown"}};
  for (const auto& [id, text] : kRefusals)
    if (has_diagnostic(messages, "error", id)) return text;
  return {};
}

}  // namespace pravo::compare
