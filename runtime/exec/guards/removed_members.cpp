#include "runtime/exec/guards/removed_members.h"

#include <algorithm>
#include <map>

#include "ir/diagnostics/guards.h"
#include "runtime/exec/guards/verdict_text.h"
#include "runtime/plan/object_parts.h"
#include "runtime/preflight/members.h"

namespace pravo::runtime {

namespace {

class RemovedMembers {
 public:
  RemovedMembers(const FinishedPlan& with, std::vector<Hazard>& out) : with_(with), out_(out) {
    for (const InstanceChange& drift : with.plan.drift)
      if (drift.deposed.empty()) recorded_.emplace(drift.address, &drift.before);
  }

  void judge(const InstanceChange& change) {
    const Members removed = removed_by(change);
    if (removed.empty()) return;
    if (!declared_)
      declared_.emplace(with_.plan,
                        [this](const InstanceChange& one) -> const preflight::TypeRules& { return rules_of(one); });
    Members unlisted;
    for (const preflight::Member& member : removed) {
      const InstanceChange* keeper = declared_->keeper(member, change);
      if (keeper != nullptr && !is_second_address(change, *keeper)) return add_rivalry(change, *keeper);
      // A rule without a scope describes a document, which an import may well edit.
      if (member.rule->scope && !declared_->is_declared(member, change)) unlisted.push_back(member);
    }
    if (!change.is_import()) keep_gained(change, unlisted);
    if (!unlisted.empty()) add_unlisted(change, unlisted);
  }

 private:
  using Kind = PreflightRule::Kind;
  using Members = std::vector<preflight::Member>;

  const preflight::TypeRules& rules_of(const InstanceChange& change) {
    return book_.of(nullptr, change.address.resource.type);
  }

  // The members that an object only lists, such as the rules of a group, go with it on purpose.
  Members removed_by(const InstanceChange& change) {
    Members out;
    const std::vector<const preflight::BoundRule*> declaring = declaring_rules(rules_of(change));
    for (const preflight::BoundRule& rule : rules_of(change).member_rules)
      if (change.action == Action::Update ? rule->kind != Kind::Manages
                                          : std::ranges::contains(declaring, &rule) && !rule->keeps_on_destroy)
        out.append_range(without_members(members_of(rule, change.before), members_of(rule, change.after)));
    return out;
  }

  // The guard for objects that have two addresses judges these.
  static bool is_second_address(const InstanceChange& destroy, const InstanceChange& other) {
    return is_destroy(destroy.action) && other.address.resource.type == destroy.address.resource.type &&
           id_of(other.before) == id_of(destroy.before);
  }

  // An update that removes a gained member corrects drift, and shows that in its diff. A destroy does neither.
  void keep_gained(const InstanceChange& change, Members& members) {
    if (!is_destroy(change.action)) return members.clear();
    const auto recorded = recorded_.find(change.address);
    const DriftRecord& drift = with_.plan.prior.applies.drift;
    const auto stored = drift.find(change.has_moved() ? change.previous_address : change.address.to_string());
    const Members gained =
        gained_members(rules_of(change), Kind::Owns, recorded == recorded_.end() ? change.before : *recorded->second,
                       change.before, stored == drift.end() ? StoredDrift() : stored->second);
    std::erase_if(members, [&](const preflight::Member& member) {
      return !std::ranges::contains(gained, member.name, &preflight::Member::name);
    });
  }

  void add_rivalry(const InstanceChange& change, const InstanceChange& keeper) {
    Diagnostic finding =
        preflight::rivalry(with_.range_of(change), change.address.to_string(), keeper.address.to_string());
    if (change.action == Action::Delete) finding.help = how_to_forget(with_, change);
    finding.notes.push_back({with_.range_of(keeper), "the member is declared here"});
    out_.push_back(
        {.finding = std::move(finding), .sign = Hazard::Sign::Contradiction, .address = change.address.to_string()});
  }

  // A saved plan keeps the message of a hazard as it is, so the names go into a note, which is redacted.
  void add_unlisted(const InstanceChange& change, const Members& members) {
    const std::string address = change.address.to_string();
    Diagnostics found;
    auto finding = found.emit(with_.range_of(change), diag::UnlistedMemberRemoved,
                              change.is_import() ? "import" : "destroy", address, "");
    finding.address(address).note({}, "it removes " + listed_members(members));
    if (change.action == Action::Delete) finding.help(how_to_forget(with_, change));
    out_.push_back(hazard_of(change.address, Stake::Data, found.all().front(), "to remove them"));
  }

  const FinishedPlan& with_;
  std::vector<Hazard>& out_;
  preflight::RuleBook book_{*with_.context.preflight};
  std::map<InstanceAddress, const Value*> recorded_;  // of the objects that have drifted
  std::optional<preflight::DeclaredMembers> declared_;
};

}  // namespace

void add_removed_members(const FinishedPlan& with, std::vector<Hazard>& out) {
  if (with.context.preflight == nullptr || !with.plan.policy.stops_losses) return;
  RemovedMembers guard(with, out);
  for (const InstanceChange& change : with.plan.changes)
    if ((change.action == Action::Update || is_destroy(change.action)) && change.deposed.empty() &&
        change.address.resource.mode == ResourceMode::Managed)
      guard.judge(change);
}

}  // namespace pravo::runtime
