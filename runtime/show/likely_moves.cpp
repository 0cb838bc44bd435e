#include "runtime/show/likely_moves.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "ir/program/language_traits.h"
#include "runtime/diff/notation.h"
#include "runtime/plan/equivalence.h"
#include "runtime/plan/object_name.h"
#include "runtime/plan/rename.h"

namespace pravo::runtime {

namespace {

using Changes = std::vector<const InstanceChange*>;
using Pair = std::pair<const InstanceChange*, const InstanceChange*>;  // destroy, create

std::vector<Pair> recorded_pairs(const Plan& plan) {
  std::map<std::string, const InstanceChange*> changes;
  for (const InstanceChange& change : plan.changes)
    if (can_move(change) || change.action == Action::Create) changes.emplace(change.address.to_string(), &change);
  std::vector<Pair> out;
  for (const auto& [from, to] : plan.review.renames)
    if (changes.contains(from) && changes.contains(to)) out.emplace_back(changes[from], changes[to]);
  std::ranges::sort(out);
  return out;
}

// A move of all addresses that continue `from` with the separator.
struct WholeMove {
  LikelyMove move;
  char separator;
};

// The groups of a specification that have both objects at the same relative path, the widest first.
std::vector<WholeMove> group_moves(const Pair& pair, const AddressSyntax& syntax) {
  const std::string from = pair.first->address.to_string();
  const std::string to = pair.second->address.to_string();
  std::vector<WholeMove> out;
  for (size_t dot = from.find('.'); dot != std::string::npos; dot = from.find('.', dot + 1)) {
    const std::string_view rest = std::string_view(from).substr(dot);
    // A dot may also be part of a quoted label.
    if (to.ends_with(rest) && syntax.parse_instance(from.substr(0, dot)))
      out.push_back({{from.substr(0, dot), to.substr(0, to.size() - rest.size())}, '.'});
  }
  return out;
}

// The moves of module calls, module instances and the resource that would take a pair along, the widest first.
std::vector<WholeMove> block_moves(const Pair& pair) {
  const ResourceAddress& from = pair.first->address.resource;
  const ResourceAddress& to = pair.second->address.resource;
  const bool is_undeclared = pair.first->reason == ActionReason::DeleteBecauseNoResourceConfig;
  if (!is_undeclared && pair.first->reason != ActionReason::DeleteBecauseNoModule) return {};
  if (pair.first->address.key != pair.second->address.key) return {};
  std::vector<WholeMove> out;
  if (!pair.first->address.key.is_none()) out.push_back({{from.to_string(), to.to_string()}, '['});
  if (from.name != to.name) return out;
  const auto call_of = [](const ModulePath& path) { return path.parent().child(path.steps().back().name, {}).text(); };
  for (ModulePath a = *from.module, b = *to.module; !a.is_root() && !b.is_root(); a = a.parent(), b = b.parent()) {
    out.push_back({{a.text(), b.text()}, '.'});
    const ModulePath::Step& step = a.steps().back();
    if (step.key != b.steps().back().key) break;
    if (is_undeclared && !step.key.is_none()) out.push_back({{call_of(a), call_of(b)}, '['});
    if (step.name != b.steps().back().name) break;
  }
  std::ranges::reverse(out);
  return out;
}

class MoveChooser {
 public:
  MoveChooser(const Plan& plan, const std::vector<Pair>& pairs) : plan_(plan) {
    // A partial plan has no change for some objects, and data sources and outputs show that a module is still called.
    plan.prior.for_each([&](const StateResource& resource) {
      for (const StateInstance& instance : resource.instances)
        slots_[InstanceAddress{resource.address, instance.key}.to_string()].is_recorded =
            resource.address.mode == ResourceMode::Managed;
    });
    for (const auto& [module, outputs] : plan.module_outputs) slots_.try_emplace(module + '.');
    for (const InstanceChange& change : plan.drift) slot_of(change).is_recorded = true;
    for (const InstanceChange& change : plan.changes)
      if (change.deposed.empty()) slot_of(change).change = &change;
    for (const auto& [destroy, create] : pairs) {
      slot_of(*destroy).partner = create;
      slot_of(*create).partner = destroy;
    }
  }

  // The widest move that keeps the pair. Nothing if an earlier move keeps it, or if its destination is taken.
  std::optional<LikelyMove> choose(const Pair& pair) {
    if (keeps(*pair.first) || slot_of(*pair.second).is_recorded) return std::nullopt;
    for (const auto& [move, separator] :
         traits_of(plan_.addresses()).path_addresses ? group_moves(pair, plan_.addresses()) : block_moves(pair))
      if (take_whole(move.from + separator, move.to + separator))
        return LikelyMove{move.from, move.to, is_proved_below(move.from + separator)};
    kept_.insert(pair.first);
    const std::string from = pair.first->address.to_string();
    return LikelyMove{from, pair.second->address.to_string(), plan_.review.proved_renames.contains(from)};
  }

  bool keeps(const InstanceChange& destroy) const { return kept_.contains(&destroy); }

 private:
  struct Slot {
    const InstanceChange* change = nullptr;
    const InstanceChange* partner = nullptr;  // the other change of its pair
    bool is_recorded = false;                 // a move to this address is blocked
  };

  Slot& slot_of(const InstanceChange& change) { return slots_[change.address.to_string()]; }

  bool is_proved_below(const std::string& from) const {
    for (auto at = slots_.lower_bound(from); at != slots_.end() && at->first.starts_with(from); ++at)
      if (kept_.contains(at->second.change) && !plan_.review.proved_renames.contains(at->first)) return false;
    return true;
  }

  // Within a move that another object supports, an object may lack a name, or have been edited under the same name.
  static bool may_become(const InstanceChange& destroy, const InstanceChange& create) {
    const std::string_view name = own_name(destroy.before);
    return name_scope(destroy) == name_scope(create) &&
           ((!name.empty() && name == own_name(create.after)) || fits_plan(destroy.before, create.after));
  }

  // Takes all objects from one address prefix to another, unless one of them speaks against it.
  bool take_whole(const std::string& from, const std::string& to) {
    if (!tried_.emplace(from, to).second) return false;
    for (auto at = slots_.lower_bound(to); at != slots_.end() && at->first.starts_with(to); ++at) {
      const Slot& slot = at->second;
      if (slot.is_recorded || (slot.partner != nullptr && !slot.partner->address.to_string().starts_with(from)))
        return false;
    }
    Changes kept;
    for (auto at = slots_.lower_bound(from); at != slots_.end() && at->first.starts_with(from); ++at) {
      const Slot& slot = at->second;
      if (slot.change == nullptr || !can_move(*slot.change)) return false;
      const auto destination = slots_.find(to + at->first.substr(from.size()));
      const InstanceChange* create = destination == slots_.end() ? nullptr : destination->second.change;
      if (slot.partner != nullptr && slot.partner != create) return false;
      if (create == nullptr) continue;
      if (slot.partner == nullptr && !may_become(*slot.change, *create)) return false;
      kept.push_back(slot.change);
    }
    kept_.insert(kept.begin(), kept.end());
    return true;
  }

  const Plan& plan_;
  std::map<std::string, Slot> slots_;  // by address
  std::set<std::pair<std::string, std::string>> tried_;
  std::set<const InstanceChange*> kept_;
};

}  // namespace

LikelyMoves likely_moves(const Plan& plan) {
  if (plan.review.renames.empty()) return {};
  const std::vector<Pair> pairs = recorded_pairs(plan);
  MoveChooser chooser(plan, pairs);
  LikelyMoves out;
  for (const Pair& pair : pairs)
    if (std::optional<LikelyMove> move = chooser.choose(pair)) out.moves.push_back(std::move(*move));
  if (out.moves.empty()) return {};
  for (const InstanceChange& change : plan.changes)
    if (change.action == Action::Delete && change.deposed.empty() && !chooser.keeps(change))
      out.left_out.push_back(change.address.to_string());
  return out;
}

std::string move_caveat(const Plan& plan, const LikelyMove& move) {
  const bool is_terraform = traits_of(plan.addresses()).values == ValueSyntax::Terraform;
  std::string out;
  if (!move.is_proved)
    out = std::string(is_terraform ? "#" : "//") + " Not proved: leave this out for another object or a rotation.\n";
  // The plan knows only the instances in its own state.
  if (const size_t key_end = move.from.find("].");
      is_terraform && key_end != std::string::npos && move.to.starts_with(move.from.substr(0, key_end + 2)))
    out +=
        "# This covers only one instance of the module, and other environments may have other keys.\n"
        "# To cover them all, put the block into the module, with addresses that start there.\n";
  return out;
}

std::string move_text(const Plan& plan, const LikelyMove& move) {
  return notation_of(traits_of(plan.addresses()).values).move(move.from, move.to);
}

}  // namespace pravo::runtime
