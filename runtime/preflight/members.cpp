#include "runtime/preflight/members.h"

#include <algorithm>
#include <ranges>
#include <set>

#include "ir/diagnostics/guards.h"
#include "ir/program/target.h"
#include "runtime/plan/secret_flow.h"
#include "runtime/support/digest.h"
#include "runtime/support/visible.h"

namespace pravo::preflight {

namespace {

using MemberKind = PreflightRule::Kind;

Value with_open_parts(const Value& value, const std::vector<std::pair<Str, Value>>& unset) {
  if (value.is_unknown()) return Value::string(kOpenWord).with_marks(value.marks());
  if (value.is_null()) return {};  // a splat refuses a null list
  if (!value.is_compound()) return value;
  std::vector<Value> parts;
  for (const Value& part : value.elements()) parts.push_back(with_open_parts(part, unset));
  if (!value.is_keyed()) return Value::tuple(std::move(parts)).with_marks(value.marks());
  std::vector<std::pair<Str, Value>> attributes = unset;
  for (size_t i = 0; i < parts.size(); ++i) attributes.emplace_back(value.key(i), std::move(parts[i]));
  return Value::object(std::move(attributes)).with_marks(value.marks());
}

bool may_be_member(const Member& open, const Member& known) {
  return !open.is_named ||
         std::ranges::all_of(std::views::zip(words_of(open.name), words_of(known.name)), [](const auto& pair) {
           const auto& [one, other] = pair;
           return one == other || one.contains(kOpenWord);
         });
}

}  // namespace

std::string Member::digest() const {
  constexpr size_t kDigits = 16;
  return runtime::sha256_hex(name).substr(0, kDigits);
}

Value value_of_record(const runtime::InstanceObject& object) {
  return object.value ? *object.value : runtime::json_document(object.attributes_json);
}

Value with_open_words(const PreflightRule& rule, const Value& object) {
  return with_open_parts(object, unset_arguments(rule));
}

std::vector<Member> members_of(const BoundRule& rule, const Value& object) {
  std::vector<Member> out;
  const Subject subject{nullptr, with_open_words(*rule.rule, object)};
  for (const TargetValue& one : target_values(subject.planned, *rule.target)) {
    Scope scope(subject, one.value);
    for (std::string& name : scope.strings(rule->contents))
      out.push_back({rule.target->path[0], std::move(name), {}, rule.rule, scope.has_given_marks()});
    // An element that the rule cannot name must not pass for managed.
    if (scope.failed())
      out.push_back({rule.target->path[0], std::to_string(one.value.hash()), {}, rule.rule, true, false});
  }
  return out;
}

std::vector<Member> members_of(const TypeRules& rules, MemberKind kind, const Value& object) {
  std::vector<Member> out;
  for (const BoundRule& rule : rules.member_rules)
    if (rule->kind == kind) out.append_range(members_of(rule, object));
  return out;
}

std::vector<Member> gained_members(const TypeRules& rules, MemberKind kind, const Value& recorded, const Value& found,
                                   const runtime::StoredDrift& stored) {
  std::set<std::string> known;
  for (const Member& member : members_of(rules, kind, recorded))
    if (!stored.members.contains(member.digest())) known.insert(member.name);
  std::vector<Member> out = members_of(rules, kind, found);
  std::erase_if(out, [&](const Member& member) { return known.contains(member.name); });
  return out;
}

std::vector<Member> without_members(std::vector<Member> members, std::span<const Member> kept) {
  std::set<std::string_view> names;
  std::vector<Member> open;
  for (const Member& member : kept)
    !member.is_named || member.name.contains(kOpenWord) ? open.push_back(member) : void(names.insert(member.name));
  std::erase_if(members, [&](const Member& member) {
    return !member.is_named || names.contains(member.name) ||
           std::ranges::any_of(open, [&](const Member& one) { return may_be_member(one, member); });
  });
  return members;
}

std::vector<std::string_view> words_of(std::string_view name) {
  std::vector<std::string_view> out;
  for (const auto word : std::views::split(name, ' ')) out.emplace_back(word);
  return out;
}

std::vector<std::string_view> covering_names(std::string_view name) {
  std::vector<std::string_view> out{name};
  while (out.back().contains(' ')) out.push_back(out.back().substr(0, out.back().rfind(' ')));
  return out;
}

// Beside an `owns` rule, a `manages` rule only tells `drift` that the object's own plan shows every gained member.
std::vector<const BoundRule*> declaring_rules(const TypeRules& rules) {
  std::vector<const BoundRule*> out;
  for (const MemberKind kind : {MemberKind::Owns, MemberKind::Manages}) {
    for (const BoundRule& rule : rules.member_rules)
      if (rule->kind == kind) out.push_back(&rule);
    if (!out.empty()) break;
  }
  return out;
}

// A user's rule may list anything that a provider reads.
std::string listed_members(std::span<const Member> members) {
  std::vector<std::string> names;
  for (const Member& member : members)
    names.push_back(member.is_marked || !member.rule->built_in ? "(withheld)" : runtime::visible_line(member.name));
  return choices({}, std::move(names));
}

Diagnostic rivalry(SourceRange range, const std::string& remover, const std::string& keeper) {
  Diagnostics one;
  one.emit(range, diag::DeclaredMemberRemoved, remover, keeper).address(remover);
  return one.all().front();
}

DeclaredMembers::DeclaredMembers(const runtime::Plan& plan, RulesOf rules_of) {
  std::set<InstanceAddress> planned;
  for (const runtime::InstanceChange& change : plan.changes) {
    if (plan.partial()) planned.insert(change.address);
    add(change, rules_of(change));
  }
  if (!plan.partial()) return;
  for (const runtime::StateResource* resource : plan.prior.address_order())
    for (const runtime::StateInstance& instance : resource->instances) {
      runtime::InstanceChange kept;
      kept.address = {resource->address, instance.key};
      kept.provider = resource->provider;
      const TypeRules& rules = rules_of(kept);
      if (!instance.current || rules.member_rules.empty() || planned.contains(kept.address)) continue;
      kept.provider_key = instance.current->provider_key;
      kept.before = kept.after = value_of_record(*instance.current);
      add(left_out_.emplace_back(std::move(kept)), rules);
    }
}

void DeclaredMembers::add(const runtime::InstanceChange& change, const TypeRules& rules) {
  if (change.address.resource.mode != ResourceMode::Managed) return;
  std::vector<const BoundRule*> declaring = declaring_rules(rules);
  // A table lists all its routes, but declares them only if it has `route` blocks.
  for (const BoundRule& rule : rules.member_rules)
    if (rule->kind == MemberKind::MustBeManaged && rule->scope &&
        std::ranges::contains(change.filled, std::string_view(rule.target->path.front()), &Str::view))
      declaring.push_back(&rule);
  for (const BoundRule* rule : declaring) {
    const bool is_inline = (*rule)->kind == MemberKind::MustBeManaged;
    std::set<std::string> before;
    for (Member& member : members_of(*rule, change.before)) before.insert(std::move(member.name));
    const bool stays = change.action == runtime::Action::NoOp || change.action == runtime::Action::Update;
    for (Member& member : members_of(*rule, change.after)) {
      const bool is_kept = before.erase(member.name) > 0 && stays;
      by_name_.emplace(std::move(member.name), Declarer{&change, is_kept, is_inline});
    }
    for (const std::string& name : before) by_name_.emplace(name, Declarer{&change, false, is_inline});
  }
}

std::vector<DeclaredMembers::Declarer> DeclaredMembers::declarers(const Member& member,
                                                                  const runtime::InstanceChange& remover) const {
  std::vector<Declarer> out;
  const auto take = [&](const Declarer& one) {
    if (const runtime::InstanceChange& other = *one.change; other.address != remover.address &&
                                                            other.provider == remover.provider &&
                                                            other.provider_key == remover.provider_key)
      out.push_back(one);
  };
  for (const std::string_view name : covering_names(member.name))
    for (auto [at, end] = by_name_.equal_range(name); at != end; ++at) take(at->second);
  // A separate rule for all protocols has no ports, and the same rule inline has.
  const std::string start = member.name + ' ';
  for (auto at = by_name_.lower_bound(start); at != by_name_.end() && at->first.starts_with(start); ++at)
    if (at->second.is_inline) take(at->second);
  return out;
}

const runtime::InstanceChange* DeclaredMembers::keeper(const Member& member,
                                                       const runtime::InstanceChange& remover) const {
  const std::vector<Declarer> all = declarers(member, remover);
  const auto found = std::ranges::find_if(all, &Declarer::is_kept);
  return found == all.end() ? nullptr : found->change;
}

bool DeclaredMembers::is_declared(const Member& member, const runtime::InstanceChange& remover) const {
  return !declarers(member, remover).empty();
}

}  // namespace pravo::preflight
