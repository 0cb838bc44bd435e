#include "runtime/plan/hazard.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "ir/program/cue_addresses.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

using HazardDecision = Hazard::Decision;

std::string confirming_options(const std::vector<std::string>& addresses) {
  constexpr size_t kMostOptions = 10;
  std::string out;
  for (size_t i = 0; i < std::min(addresses.size(), kMostOptions); ++i)
    out += fmt::format("{}-allow-destroy={}", i == 0 ? "`" : " ", shell_word(addresses[i]));
  out += '`';
  return addresses.size() > kMostOptions ? fmt::format("{} and {} more", out, addresses.size() - kMostOptions) : out;
}

// The members have one decision, and the first of them speaks for all.
void complete_finding(const std::vector<Hazard*>& members) {
  Hazard& first = *members.front();
  std::set<std::string> seen(first.confirmations.begin(), first.confirmations.end());
  std::vector<std::string> lost;
  for (const Hazard* member : members) {
    if (is_lasting(member->stake) && (!member->is_loss() || members.size() > 1)) lost.push_back(member->address);
    for (size_t i = 0; member != &first && i < member->confirmations.size(); ++i)
      if (seen.insert(member->confirmations[i]).second) first.confirmations.push_back(member->confirmations[i]);
  }
  Diagnostic& finding = first.finding;
  const bool is_refused = first.decision == HazardDecision::Refuse;
  finding.severity = is_refused ? Severity::Error : Severity::Warning;
  if (first.purpose.empty()) return;
  finding.help += fmt::format("{}{}, pass {}", finding.help.empty() ? "" : "; ", first.purpose,
                              confirming_options(first.confirmations));
  if (is_refused) finding.help += ", or list it in `allow_destroy` in `pravoc.hcl`";
  if (is_refused && !lost.empty())
    finding.notes.push_back({{}, "the configuration cannot bring back what is in " + choices({}, std::move(lost))});
  // The help offers `-allow-destroy`, which reads as if the apply needed that.
  if (!is_refused && first.sign != Hazard::Sign::Doubt && first.stake <= Stake::Expiring &&
      first.sign != Hazard::Sign::Protection && finding.notes.empty())
    finding.notes.push_back({{}, "this warning does not stop an apply; `-strict` does"});
}

}  // namespace

bool DestroyPolicy::confirms(InstanceAddress address) const {
  if (const std::string path(superseded_path(address.resource.name)); !path.empty()) address.resource.name = path;
  return std::ranges::any_of(allowed, [&](const TargetAddress& one) { return one.contains(address); });
}

Hazard::Decision decide(const Hazard& hazard, const DestroyPolicy& policy) {
  using enum Hazard::Sign;
  using enum Hazard::Decision;
  if (hazard.decision == Confirmed || (hazard.object && policy.confirms(*hazard.object))) return Confirmed;
  if (hazard.sign == Contradiction || (hazard.is_loss() && policy.protects_data)) return Refuse;
  if (hazard.sign == Asked) return Named;
  if (hazard.sign == Doubt) return Warn;
  if (policy.is_strict || (policy.stops_losses && (is_lasting(hazard.stake) || hazard.sign == Protection)))
    return Refuse;
  return hazard.sign < Objection ? Named : Warn;
}

Diagnostics judge_hazards(std::span<Hazard> hazards, const DestroyPolicy& policy) {
  std::map<std::string_view, std::vector<Hazard*>> gravest;  // of each group
  for (Hazard& hazard : hazards) {
    hazard.decision = decide(hazard, policy);
    if (hazard.group.empty()) continue;
    std::vector<Hazard*>& members = gravest[hazard.group];
    if (!members.empty() && members.front()->decision < hazard.decision) members.clear();
    if (members.empty() || members.front()->decision == hazard.decision) members.push_back(&hazard);
  }
  Diagnostics out;
  for (Hazard& hazard : hazards) {
    hazard.is_joined = !hazard.group.empty() && gravest[hazard.group].front() != &hazard;
    if (!hazard.is_reported()) continue;
    complete_finding(hazard.group.empty() ? std::vector{&hazard} : gravest[hazard.group]);
    out.add(hazard.finding);
  }
  return out;
}

Hazard hazard_of(const InstanceAddress& object, Stake stake, Diagnostic finding, std::string purpose) {
  const std::string address = object.to_string();
  const std::string path(superseded_path(object.resource.name));
  return {.finding = std::move(finding),
          .stake = stake,
          .address = address,
          .confirmations = {path.empty() ? address : path},
          .object = object,
          .purpose = std::move(purpose)};
}

}  // namespace pravo::runtime
