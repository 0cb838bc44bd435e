#include "runtime/exec/guards/unmatched_moves.h"

#include <algorithm>
#include <map>

#include "ir/program/language_traits.h"
#include "passes/order/statement.h"
#include "runtime/plan/equivalence.h"
#include "runtime/plan/rename.h"

namespace pravo::runtime {

namespace {

using Changes = std::vector<const InstanceChange*>;

bool covers(const passes::MoveEnd& end, const InstanceAddress& address) {
  const ResourceAddress& resource = address.resource;
  if (traits_of(resource).path_addresses)
    return resource.name == end.name || resource.name.starts_with(end.name + '.') ||
           resource.name.starts_with(end.name + '[');
  return end.holds(*resource.module) && (!end.is_resource || (resource.name == end.name && resource.type == end.type &&
                                                              resource.module->steps().size() == end.modules.size() &&
                                                              (!end.key || *end.key == address.key)));
}

// The destroy that a move to these creates was probably meant for; null if there is none.
const InstanceChange* missed_source(const Changes& creates, const Changes& destroys,
                                    preflight::ObjectIdentifier& identifier) {
  for (const InstanceChange* create : creates)
    for (const InstanceChange* destroy : destroys)
      if (can_move(*destroy) && name_scope(*destroy) == name_scope(*create) &&
          (fits_plan(destroy->before, create->after) ||
           sameness(identifier.before(*destroy), identifier.after(*create)) == preflight::Sameness::Certain))
        return destroy;
  return nullptr;
}

// Of what exists only in the state, only a secret is a loss.
bool is_replaced_after_move(const Verdict& verdict) {
  return verdict.destroy->has_moved() && verdict.destroy->reason == ActionReason::ReplaceBecauseCannotUpdate &&
         (verdict.keys.is_remote ||
          (verdict.keys.type != "terraform_data" && any(verdict.destroy->before.deep_marks())));
}

}  // namespace

void object_for_moves(const FinishedPlan& with, std::span<Verdict> verdicts) {
  if (with.plan.mode != PlanMode::Normal || with.context.refactorings == nullptr) return;
  std::map<const InstanceChange*, Verdict*> verdict_of;
  Changes destroys;
  for (Verdict& verdict : verdicts) {
    if (verdict.destroy->action == Action::Delete) destroys.push_back(verdict.destroy);
    if (verdict.destroy->action == Action::Delete || is_replaced_after_move(verdict))
      verdict_of.emplace(verdict.destroy, &verdict);
  }
  if (verdict_of.empty()) return;
  const auto is_lost = [&](const InstanceChange* change) {
    return change->action == Action::Delete && verdict_of.contains(change);
  };
  preflight::ObjectIdentifier identifier = with.identifier();
  for (const passes::MoveStatement& move :
       passes::find_moves(with.context.order->modules, *with.context.refactorings)) {
    Changes moved;
    Changes creates;
    bool was_applied = false;
    for (const InstanceChange& change : with.plan.changes) {
      if (!change.deposed.empty() || change.address.resource.mode != ResourceMode::Managed ||
          !covers(move.to, change.address))
        continue;
      if (change.has_moved()) moved.push_back(&change);
      if (change.action == Action::Create) creates.push_back(&change);
      was_applied |= !change.has_moved() && change.action != Action::Create;
    }
    for (const InstanceChange* change : moved)
      if (is_replace(change->action) && verdict_of.contains(change))
        verdict_of[change]->objections.push_back({Objection::Kind::ReplacedMove, true, move.range});
    if (was_applied || !std::ranges::all_of(moved, is_lost)) continue;
    for (const InstanceChange* lost : moved)
      verdict_of[lost]->objections.push_back({Objection::Kind::MoveWithoutDestination, true, move.range});
    if (const InstanceChange* lost = moved.empty() ? missed_source(creates, destroys, identifier) : nullptr)
      verdict_of[lost]->objections.push_back({Objection::Kind::MoveWithoutSource, false, move.range});
  }
}

}  // namespace pravo::runtime
