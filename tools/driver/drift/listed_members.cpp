#include "tools/driver/drift/listed_members.h"

#include <fmt/format.h>

#include "runtime/show/publication.h"
#include "runtime/support/visible.h"

namespace pravo::driver {

void ListedMembers::add(const runtime::InstanceChange& object, const PreflightRule& rule,
                        std::vector<std::string> names) {
  for (std::string& name : names) {
    const Member member{rule.attribute, name, account_of_object(object.before)};
    // The last word of a built-in rule is a name or an id. A user's rule may list anything that a provider reads.
    if (!context_.managed.covers(member))
      entries_.emplace(std::pair(object.address, std::move(name)), Entry{member, rule.built_in});
  }
}

std::vector<GainedMembers> ListedMembers::gained(const runtime::Plan& plan) const {
  std::vector<GainedMembers> out;
  if (entries_.empty()) return out;
  const runtime::MessageRedactor redactor(*plan.secret_flow, plan.review.redactions.keys);
  for (const auto& [key, entry] : entries_) {
    const Member& member = entry.member;
    const std::string what = entry.is_public ? member.name.substr(member.name.rfind(' ') + 1) : "(withheld)";
    const std::string line = runtime::visible_line(fmt::format("  + {}: {}", member.attribute, redactor.shown(what)));
    out.push_back({{member}, drift_row(plan, key.first, member.attribute, line), /*is_listed=*/true});
  }
  return out;
}

}  // namespace pravo::driver
