#include "runtime/exec/guards/unmatched_moves.h"

#include <algorithm>

#include "ir/diagnostics/guards.h"
#include "ir/program/language_traits.h"
#include "passes/order/statement.h"
#include "runtime/plan/rename.h"
#include "runtime/support/visible.h"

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

}  // namespace

void report_unmatched_moves(const FinishedPlan& with, Diagnostics& diags) {
  if (with.plan.mode != PlanMode::Normal || with.context.refactorings == nullptr) return;
  const auto is_lost = [&](const InstanceChange* change) {
    return change->action == Action::Delete && !with.options.allows_destroy(change->address);
  };
  Changes destroys;
  for (const InstanceChange& change : with.plan.changes)
    if (is_lost(&change)) destroys.push_back(&change);
  if (destroys.empty()) return;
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
    if (was_applied || !std::ranges::all_of(moved, is_lost)) continue;
    if (const InstanceChange* lost = moved.empty() ? missed_source(creates, destroys, identifier) : moved.front()) {
      const std::string address = lost->address.to_string();
      diags
          .emit(move.range, diag::MoveUnmatched, moved.empty() ? "source" : "destination", address, shell_word(address))
          .address(address);
    }
  }
}

void refuse_missing_moves(const FinishedPlan& with, Diagnostics& diags) {
  if (!with.options.is_strict) return;
  for (const auto& [from, to] : with.plan.review.renames)
    if (const auto address = with.plan.addresses().parse_instance(from);
        address && !with.options.allows_destroy(*address))
      diags.emit({}, diag::MoveMissing, from, to, shell_word(from)).address(from);
}

}  // namespace pravo::runtime
