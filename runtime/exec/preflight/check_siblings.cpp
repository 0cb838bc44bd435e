// `must_not_conflict` and `must_be_within`: a value fits beside its siblings, and into the ranges of its parent.
#include <algorithm>

#include "runtime/exec/preflight/checker.h"
#include "runtime/preflight/address_range.h"

namespace pravo::preflight {

namespace {

// A parent that the plan creates cannot be read, and has nothing but what the plan shows.
bool has_new_parent(const PreflightRule& rule, const Value& object) {
  const Value* id = object.find(rule.parent_argument);
  return id != nullptr && id->is_unknown();
}

}  // namespace

void Checker::check_conflicts(const Case& c) {
  const PreflightRule& rule = *c.rule.rule;
  const runtime::InstanceChange& change = *c.inspection.change;
  const std::optional<Holders> conflicts =
      related_.conflicts(rule, *c.inspection.subject.rules, change, c.target.value);
  if (!conflicts) return;
  for (const Holder& other : *conflicts) {
    if (other.change == &change) {
      if (other.before && change.action == Action::CreateThenDelete)
        return report(c, finding(c).created_before_destroy());
    } else if (other.after) {
      // Of two new objects, the second is reported.
      if (other.before || other.change->address < change.address)
        return report(c, finding(c).conflict(other.change->address.to_string()));
    } else if (!is_freed_first(c, *other.change)) {
      Diagnostic d = finding(c).conflict(other.change->address.to_string());
      d.notes.push_back({{}, "that resource gives up the value in this run, but possibly too late"});
      return warn(c, std::move(d));
    }
  }
  if (!rule.contents || has_new_parent(rule, change.after)) return record(c, Status::Passed);
  read_contents(c, [this, c](const std::vector<std::string>& ids) {
    if (std::ranges::all_of(ids, [&](const std::string& id) { return related_.has_id(*c.rule.rule, id); }))
      return record(c, Status::Passed);
    report(c, finding(c).conflict(""));
  });
}

void Checker::check_within(const Case& c) {
  const PreflightRule& rule = *c.rule.rule;
  const runtime::InstanceChange& change = *c.inspection.change;
  const std::optional<AddressRange> range = AddressRange::parse(c.key().value_or(""));
  const std::string parent = related_.parent_of(rule, change, change.after);
  if (!range || parent.empty() || related_.may_contain(rule, parent, *range)) return;
  if (has_new_parent(rule, change.after)) return report(c, finding(c).outside_network());
  read_contents(c, [this, c, range](const std::vector<std::string>& ranges) {
    if (ranges.empty() || std::ranges::any_of(ranges, [&](const std::string& one) { return range->is_within(one); }))
      return record(c, Status::Passed);
    report(c, finding(c).outside_network());
  });
}

}  // namespace pravo::preflight
