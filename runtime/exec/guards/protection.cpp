#include "runtime/exec/guards/protection.h"

#include <algorithm>

#include "ir/diagnostics/guards.h"
#include "runtime/exec/plan/objects/destroy_rules.h"

namespace pravo::runtime {

namespace {

// The block of the create that looks like the same object; null if there is none.
const ResourceInfo* successor_of(const FinishedPlan& with, const std::string& address) {
  const auto found = with.plan.review.renames.find(address);
  const auto to =
      found == with.plan.review.renames.end() ? std::nullopt : with.plan.addresses().parse_instance(found->second);
  const NodeIndex block = to ? with.graph.find_or_match(to->resource.static_text(), "") : kNoNode;
  return block == kNoNode ? nullptr : &with.graph.info(block);
}

}  // namespace

void report_protected_destroys(const FinishedPlan& with, Diagnostics& diags) {
  if (with.context.test != nullptr) return;
  for (const InstanceChange& change : with.plan.changes) {
    if (change.action != Action::Delete || !change.deposed.empty() || with.options.allows_destroy(change.address))
      continue;
    const std::string address = change.address.to_string();
    const InstanceObject* record = prior_object(with.plan, change);
    // A block that is still there has lost its setting on purpose.
    const bool was_protected =
        record != nullptr && record->prevent_destroy && declared_block(with.graph, change.address.resource) == kNoNode;
    const ResourceInfo* successor = successor_of(with, address);
    if (was_protected || (successor != nullptr && successor->prevent_destroy))
      diags
          .emit(successor != nullptr ? successor->range : SourceRange(), diag::ProtectedDestroy, address,
                was_protected ? "had `prevent_destroy` at the last apply"
                              : "looks like the object of a new block with `prevent_destroy`")
          .address(address)
          .help(retirement_help(change.address));
  }
}

void report_unused_allowances(const FinishedPlan& with, Diagnostics& diags) {
  // Another round may have the destroy.
  if (with.options.allows_deferral || with.plan.is_limited() || with.plan.mode == PlanMode::RefreshOnly) return;
  for (const TargetAddress& allowed : with.options.allowed_destroys)
    if (std::ranges::none_of(with.plan.changes, [&](const InstanceChange& change) {
          return is_destroy(change.action) && allowed.contains(change.address);
        }))
      diags.emit({}, diag::AllowDestroyUnused, allowed.to_string());
}

}  // namespace pravo::runtime
