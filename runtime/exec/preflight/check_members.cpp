// `owns`: a create removes no member that the configuration does not list.
#include <algorithm>

#include "ir/diagnostics/guards.h"
#include "runtime/exec/preflight/checker.h"

namespace pravo::preflight {

// Nothing waits for an unknown id. It belongs to a new object, which has nobody else's members.
void Checker::check_members(const Case& c) {
  if (c.inspection.change->action == Action::Update) return;
  // Such a create only adds. It is the next update that removes the others, unless it ignores them.
  const ResourceInfo& info = walk_.context.order->graph.info(c.inspection.node);
  if (c.rule->reads_planned && (info.ignore_all_changes || !info.ignore_changes.empty())) return;
  read(c, [this, c](Scope* found) {
    if (found == nullptr) return record(c, Status::Passed);
    const Value object = with_schema_marks(c.rule.imported->block, found->found().without_deep_marks());
    judge_members(c, members_of(c.rule, object));
  });
}

void Checker::judge_members(const Case& c, std::vector<Member> found) {
  const runtime::InstanceChange& change = *c.inspection.change;
  const std::vector<Member> listed = members_of(c.rule, c.inspection.subject.planned);
  found = without_members(std::move(found), members_of(c.rule, change.before));
  if (found.empty()) return record(c, Status::Passed);
  if (!declared_)
    declared_.emplace(walk_.plan,
                      [this](const runtime::InstanceChange& one) -> const TypeRules& { return rules_of(one); });
  const SourceRange range = place_of(c.inspection.node, {});
  std::vector<Member> removed = without_members(found, listed);
  for (const Member& member : removed)
    if (const runtime::InstanceChange* keeper = declared_->keeper(member, change))
      return report(c, rivalry(range, change.address.to_string(), keeper->address.to_string()));
  std::erase_if(removed, [&](const Member& member) { return declared_->is_declared(member, change); });
  if (removed.empty()) {
    const auto is_listed = [&](const Member& member) {
      return std::ranges::contains(listed, member.name, &Member::name);
    };
    const bool may_remove = !applying_ && !c.inspection.subject.planned.is_wholly_known() &&
                            !std::ranges::all_of(found, is_listed) && !walk_.plan.policy.confirms(change.address);
    return may_remove ? record(c, Status::Waiting, kUnknownValue) : record(c, Status::Passed);
  }
  // Each name starts with the owner's.
  const bool is_marked = any(c.target.value.deep_marks()) || std::ranges::any_of(listed, &Member::is_marked);
  for (Member& member : removed) member.is_marked |= is_marked;
  Diagnostics one;
  one.emit(range, diag::UnlistedMemberRemoved, "create", change.address.to_string(), ": " + listed_members(removed))
      .address(change.address.to_string());
  report(c, one.all().front());
}

}  // namespace pravo::preflight
