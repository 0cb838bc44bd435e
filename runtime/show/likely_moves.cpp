#include "runtime/show/likely_moves.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "ir/program/cue_addresses.h"
#include "ir/value/json_codec.h"

namespace pravo::runtime {

namespace {

using Changes = std::vector<const InstanceChange*>;
using Pair = std::pair<const InstanceChange*, const InstanceChange*>;  // destroy, create

// Providers record these for what was not set.
bool is_unset(const Value& value) {
  if (value.kind() == ValueKind::String) return value.as_string().empty();
  if (value.kind() == ValueKind::Bool) return !value.as_bool();
  if (value.kind() == ValueKind::Number) return value.as_number().sign() == 0;
  return value.is_null() || (value.is_compound() && value.length() == 0);
}

// Whether the object could be the result of the plan.
bool fits_plan(const Value& object, const Value& planned) {
  if (planned.is_unknown() || planned.is_null() || (is_unset(object) && is_unset(planned))) return true;
  if (object.kind() != planned.kind()) return false;
  if (!planned.is_compound()) return object.without_marks().equals_raw(planned.without_marks());
  if (object.length() != planned.length()) return false;
  for (size_t i = 0; i < planned.length(); ++i) {
    const auto fits = [&](const Value& element) { return fits_plan(element, planned.element(i)); };
    if (planned.kind() == ValueKind::Set ? std::ranges::none_of(object.elements(), fits) : !fits(object.element(i)))
      return false;
  }
  return true;
}

// Empty if the object has none that is known and public.
std::string_view own_name(const Value& object) {
  for (const std::string_view attribute : {"bucket", "identifier", "function_name", "filename", "name"})
    if (const Value* name = object.kind() == ValueKind::Object ? object.find(attribute) : nullptr)
      if (name->kind() == ValueKind::String && !any(name->marks()) && !is_unset(*name)) return name->as_string();
  return {};
}

// Takes the pairs out of both lists in which neither has another match with the same key.
template <class Key, class Matches>
void take_pairs(Changes& destroys, Changes& creates, Key key_of, Matches matches, std::vector<Pair>& out) {
  constexpr size_t kMostComparisons = 40'000;
  std::map<std::string, std::pair<Changes, Changes>> groups;
  for (const InstanceChange* change : destroys) groups[key_of(*change, change->before)].first.push_back(change);
  for (const InstanceChange* change : creates) groups[key_of(*change, change->after)].second.push_back(change);
  std::set<const InstanceChange*> taken;
  for (const auto& [key, group] : groups) {
    if (key.empty() || group.first.size() * group.second.size() > kMostComparisons) continue;
    std::vector<Pair> found;
    std::map<const InstanceChange*, size_t> counts;
    for (const InstanceChange* destroy : group.first)
      for (const InstanceChange* create : group.second)
        if (matches(destroy->before, create->after)) {
          found.emplace_back(destroy, create);
          ++counts[destroy];
          ++counts[create];
        }
    for (const Pair& pair : found)
      if (counts[pair.first] == 1 && counts[pair.second] == 1) {
        out.push_back(pair);
        taken.insert({pair.first, pair.second});
      }
  }
  for (Changes* list : {&destroys, &creates})
    std::erase_if(*list, [&](const auto* one) { return taken.contains(one); });
}

std::vector<Pair> find_pairs(const Plan& plan) {
  std::map<std::pair<std::string_view, std::string_view>, std::pair<Changes, Changes>> by_type;
  const auto is_destroy = [](const InstanceChange& change) {
    return change.action == Action::Delete && change.deposed.empty() && !change.has_moved();
  };
  for (const InstanceChange& change : plan.changes)
    if (is_destroy(change)) by_type[{change.provider, change.address.resource.type}].first.push_back(&change);
  std::set<InstanceAddress> recorded;  // a move onto one of these is blocked
  for (size_t i = 0; !by_type.empty() && i < plan.drift.size(); ++i) recorded.insert(plan.drift[i].address);
  for (size_t i = 0; !by_type.empty() && i < plan.changes.size(); ++i)
    if (const InstanceChange& change = plan.changes[i];
        change.action == Action::Create && !recorded.contains(change.address))
      by_type[{change.provider, change.address.resource.type}].second.push_back(&change);
  std::vector<Pair> out;
  const auto by_name = [](const InstanceChange& /*change*/, const Value& object) {
    return std::string(own_name(object));
  };
  for (auto& [type, lists] : by_type) {
    auto& [destroys, creates] = lists;
    take_pairs(destroys, creates, by_name, fits_plan, out);
    // Objects with equal arguments are told apart by what their addresses have in common.
    take_pairs(
        destroys, creates,
        [](const InstanceChange& c, const Value&) {
          return c.address.resource.local_text() + c.address.key.to_string();
        },
        fits_plan, out);
    take_pairs(
        destroys, creates, [](const InstanceChange& c, const Value&) { return ' ' + c.address.key.to_string(); },
        fits_plan, out);
    take_pairs(
        destroys, creates, [](const InstanceChange&, const Value&) { return std::string(" "); }, fits_plan, out);
    // It may have been edited too.
    take_pairs(
        destroys, creates, by_name, [](const Value&, const Value&) { return true; }, out);
  }
  std::ranges::sort(out, {}, [](const Pair& pair) { return pair.first; });
  return out;
}

// The moves that would take a pair along, the widest first.
std::vector<LikelyMove> moves_of(const Pair& pair) {
  const InstanceAddress& from = pair.first->address;
  const InstanceAddress& to = pair.second->address;
  const ActionReason reason = pair.first->reason;
  std::vector<LikelyMove> out;
  if (reason == ActionReason::DeleteBecauseNoModule || reason == ActionReason::DeleteBecauseNoResourceConfig) {
    const bool same_inside = from.resource.local_text() == to.resource.local_text() && from.key == to.key;
    ModulePath a = *from.resource.module;
    ModulePath b = *to.resource.module;
    for (; same_inside && !a.is_root() && !b.is_root() && a != b; a = a.parent(), b = b.parent()) {
      out.insert(out.begin(), {a.text(), b.text()});
      if (a.steps().back().name != b.steps().back().name || a.steps().back().key != b.steps().back().key) break;
    }
    if (from.key == to.key) out.push_back({from.resource.to_string(), to.resource.to_string()});
  }
  out.push_back({from.to_string(), to.to_string()});
  return out;
}

}  // namespace

std::vector<LikelyMove> likely_moves(const Plan& plan) {
  const std::vector<Pair> pairs = plan.mode == PlanMode::Normal ? find_pairs(plan) : std::vector<Pair>();
  if (pairs.empty()) return {};
  std::map<std::pair<std::string, std::string>, size_t> votes;
  for (const Pair& pair : pairs)
    for (const LikelyMove& move : moves_of(pair)) ++votes[{move.from, move.to}];
  // A module or resource moves as a whole if all of its objects go to one place, which is free.
  std::map<std::string, size_t> objects;
  for (const InstanceChange& change : plan.changes) {
    if (change.action == Action::Create || change.action == Action::Read) continue;
    ++objects[change.address.resource.to_string()];
    for (ModulePath path = *change.address.resource.module; !path.is_root(); path = path.parent())
      ++objects[path.text()];
  }
  std::vector<LikelyMove> out;
  std::set<std::string> moved;
  for (const Pair& pair : pairs) {
    const std::vector<LikelyMove> moves = moves_of(pair);
    const LikelyMove& widest = *std::find_if(moves.begin(), moves.end() - 1, [&](const LikelyMove& move) {
      return votes[{move.from, move.to}] == objects[move.from] && objects[move.to] == 0;
    });
    if (moved.insert(widest.from).second) out.push_back(widest);
  }
  return out;
}

std::string move_text(const Plan& plan, const LikelyMove& move) {
  if (!is_cue(plan.addresses())) return fmt::format("moved {{\n  from = {}\n  to   = {}\n}}", move.from, move.to);
  std::string out = "$from: ";
  append_json_string(out, move.from, false);
  return out + "  // in " + move.to;
}

}  // namespace pravo::runtime
