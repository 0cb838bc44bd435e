// Findings that the apply of an earlier root may resolve. The root is planned again after that apply, and checked then.
#include <algorithm>

#include "runtime/exec/preflight/checker.h"

namespace pravo::preflight {

namespace {

// Whether `object`, a side of `change`, is one that the rule compares, and has this key. Without a key, any counts.
bool may_hold_key(const PreflightRule& rule, const runtime::InstanceChange& change, const Value& object,
                  const std::optional<std::string>& key) {
  const auto is_it = [&](const TargetValue& one) {
    const std::optional<std::string> held = key_of(rule, object, one.value);
    return !key || !held || (rule.nests ? key->starts_with(*held) : key == held);
  };
  return std::ranges::any_of(rule.related, [&](const RuleTarget& target) {
    return target.type == change.address.resource.type && std::ranges::any_of(target_values(object, target), is_it);
  });
}

bool has_attribute_value(const Value& object, const Value& value) {
  return object.is_compound() && std::ranges::any_of(object.elements(), [&](const Value& attribute) {
           return attribute.without_deep_marks().equals_raw(value.without_deep_marks());
         });
}

bool frees_claim(const Subject& subject, const runtime::InstanceChange& change) {
  const std::optional<Claim> wanted = known_claim(subject);
  const auto holds = [&](const Value& object) {
    const auto claim = object.is_compound() ? claim_of_existing(*subject.rules, object) : std::nullopt;
    return claim && wanted && claim->key == wanted->key;
  };
  return holds(change.before) && !holds(change.after);
}

}  // namespace

bool Checker::awaits_earlier_root(const Case& c) const {
  const PreflightRule& rule = *c.rule.rule;
  return std::ranges::any_of(earlier_, [&](const runtime::InstanceChange* change) {
    if (is_forget(change->action)) return false;
    if (rule.kind == Kind::MustNotExist)
      return change->address.resource.type == c.rule.target->type && frees_claim(c.inspection.subject, *change);
    if (rule.kind == Kind::MustExist)
      return rule.related.empty() ? has_attribute_value(change->after, c.target.value)
                                  : may_hold_key(rule, *change, change->after, c.key());
    if (rule.kind == Kind::MustNotConflict)
      return may_hold_key(rule, *change, change->before, c.key()) &&
             !may_hold_key(rule, *change, change->after, c.key());
    return rule.kind == Kind::MustBeWithin && may_hold_key(rule, *change, change->after, std::nullopt);
  });
}

}  // namespace pravo::preflight
