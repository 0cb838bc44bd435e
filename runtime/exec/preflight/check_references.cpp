// `must_exist`: what an argument names is there when the apply needs it.
#include <algorithm>

#include "runtime/exec/preflight/checker.h"

namespace pravo::preflight {

void Checker::check_reference(const Case& c) {
  const passes::NodeIndex node = c.inspection.node;
  Holders holders;
  if (!c.rule->related.empty()) {
    if (const std::optional<std::string> key = c.key()) holders = related_.holders(*c.rule.rule, *key);
    const auto is_in_time = [&](const Holder& one) {
      return one.after && (one.before || related_.depends_on(node, *one.change));
    };
    if (std::ranges::any_of(holders, is_in_time) || related_.follows_provisioner(node)) return;
    const auto may_be_it = [&](const Holder& one) { return !one.keeps() && related_.depends_on(node, *one.change); };
    if (std::ranges::any_of(related_.unknown_holders(*c.rule.rule), may_be_it)) return;
    std::erase_if(holders, [&](const Holder& one) { return !c.is_beside(one); });
  } else if (!applying_ && effects_.may_create(c.rule, c.target.value, node)) {
    return wait_for_apply(c, "this plan creates or changes it");
  }
  read(c, [this, c, holders](Scope* found) { judge_reference(c, holders, found); });
}

void Checker::judge_reference(const Case& c, const Holders& holders, Scope* found) {
  const bool may_change = effects_.follows_changes(c.inspection.node) &&
                          (!c.rule->preexisting || effects_.follows_sharing(*c.inspection.change, c.inspection.node));
  const std::optional<bool> exists = found == nullptr ? std::optional(false) : holds(c, *found, c.rule->exists);
  if (!exists) return;
  const auto creator = std::ranges::find(holders, true, &Holder::after);
  if (!*exists) {
    if (creator == holders.end()) return report(c, finding(c).does_not_exist(), may_change);
    return warn(c, finding(c).created_too_late(creator->change->address.to_string()));
  }
  if (creator == holders.end() && !holders.empty())
    return warn(c, finding(c).removed_by(holders.front().change->address.to_string()));
  judge_condition(c, *found, may_change);
}

}  // namespace pravo::preflight
