#include "runtime/preflight/object_index.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace pravo::preflight {

namespace {

using runtime::Action;

// Empty unless it is a known string.
std::string string_attribute(const Value& object, std::string_view name) {
  const Value* value = object.is_compound() ? object.find(name) : nullptr;
  return value != nullptr && value->kind() == ValueKind::String ? std::string(value->as_string()) : std::string();
}

}  // namespace

const ObjectIndex::Changes& ObjectIndex::of_type(const std::string& type) {
  if (by_type_.empty()) {
    for (const Change& change : changes_)
      if (change.address.resource.mode == ResourceMode::Managed)
        by_type_[change.address.resource.type].push_back(&change);
    for (auto& [name, changes] : by_type_)
      std::ranges::sort(changes, {}, [](const Change* one) { return std::tie(one->address, one->deposed); });
  }
  return by_type_[type];
}

ObjectIndex::Index& ObjectIndex::index(const PreflightRule& rule) {
  const auto [found, fresh] = indexes_.try_emplace(&rule);
  if (fresh)
    for (const RuleTarget& target : rule.related)
      for (const Change* change : of_type(target.type)) add(rule, target, *change, found->second);
  return found->second;
}

void ObjectIndex::add(const PreflightRule& rule, const RuleTarget& target, const Change& change, Index& out) {
  std::map<std::pair<std::string, std::optional<std::string>>, Holder> held;
  const auto collect = [&](const Value& object, bool before, bool after) {
    for (const TargetValue& one : target_values(object, target)) {
      const std::optional<std::string> key = key_of(rule, object, one.value);
      Holder& holder = held.try_emplace({parent_of(rule, change, object), key}, Holder{&change, key}).first->second;
      holder.before |= before;
      holder.after |= after;
    }
  };
  collect(change.before, true, change.action == Action::NoOp || is_forget(change.action));
  if (change.action != Action::NoOp) collect(change.after, false, true);
  for (const auto& [where, holder] : held) {
    (holder.key ? out.by_key[*holder.key] : out.unknown).push_back(holder);
    if (!rule.parent_type.empty()) out.by_parent[where.first].push_back(holder);
  }
  out.ids.insert(string_attribute(change.before, "id"));
}

ObjectIndex::Holders ObjectIndex::holders(const PreflightRule& rule, std::string_view key) {
  const Index& all = index(rule);
  Holders out;
  for (size_t length = rule.nests ? 1 : key.size(); length <= key.size(); ++length)
    if (const auto found = all.by_key.find(key.substr(0, length)); found != all.by_key.end())
      out.insert(out.end(), found->second.begin(), found->second.end());
  return out;
}

std::string ObjectIndex::parent_of(const PreflightRule& rule, const Change& change, const Value& object) {
  if (rule.parent_type.empty()) return {};
  const bool is_parent = change.address.resource.type == rule.parent_type;
  const std::string argument = is_parent ? "id" : rule.parent_argument;
  const Value* id = object.find(argument);
  if (id == nullptr || !id->is_unknown()) return string_attribute(object, argument);
  const Change* parent = is_parent ? &change : new_parent(rule.parent_type, change);
  return parent == nullptr ? std::string() : parent->address.to_string();
}

std::optional<ObjectIndex::Holders> ObjectIndex::conflicts(const PreflightRule& rule, const TypeRules& rules,
                                                           const Change& change, const Value& value) {
  const std::optional<std::string> key = key_of(rule, change.after, value);
  const std::string parent = parent_of(rule, change, change.after);
  if (!key || (parent.empty() && !rule.parent_type.empty())) return std::nullopt;
  const std::optional<AddressRange> range = AddressRange::parse(*key);
  const Holders namesakes = parent.empty() ? holders(rule, *key) : Holders();
  Holders out;
  for (const Holder& other : parent.empty() ? namesakes : members(rule, parent)) {
    const std::optional<AddressRange> other_range = range && other.key ? AddressRange::parse(*other.key) : std::nullopt;
    if ((other_range ? range->overlaps(*other_range) : other.key == key) && is_same_place(rules, change, *other.change))
      out.push_back(other);
  }
  return out;
}

bool ObjectIndex::may_contain(const PreflightRule& rule, const std::string& parent, const AddressRange& range) {
  const auto fits = [&](const Holder& one) { return one.after && (!one.key || range.is_within(*one.key)); };
  // A range whose parent cannot be told may belong to this one.
  return std::ranges::any_of(members(rule, parent), fits) || std::ranges::any_of(members(rule, ""), fits);
}

bool is_same_place(const TypeRules& rules, const runtime::InstanceChange& one, const runtime::InstanceChange& other) {
  if (one.provider != other.provider || one.provider_key != other.provider_key) return false;
  if (rules.location == nullptr) return true;
  const auto location = [&](const runtime::InstanceChange& change) {
    return string_attribute(change.after.is_null() ? change.before : change.after, rules.location->argument);
  };
  // A global object has no location, and a new one may not know it yet.
  return location(one).empty() || location(other).empty() || location(one) == location(other);
}

}  // namespace pravo::preflight
