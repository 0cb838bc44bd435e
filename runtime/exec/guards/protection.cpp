#include "runtime/exec/guards/protection.h"

#include <algorithm>

#include <fmt/format.h>

#include "ir/diagnostics/guards.h"
#include "runtime/exec/plan/objects/destroy_rules.h"
#include "runtime/plan/object_parts.h"
#include "runtime/state/object_id.h"
#include "runtime/support/visible.h"

namespace pravo::runtime {

namespace {

// The block of the create that looks like the same object; kNoNode if there is none.
NodeIndex successor_of(const FinishedPlan& with, const std::string& address) {
  const auto found = with.plan.review.renames.find(address);
  const auto to =
      found == with.plan.review.renames.end() ? std::nullopt : with.plan.addresses().parse_instance(found->second);
  return to ? with.graph.find_or_match(to->resource.static_text(), "") : kNoNode;
}

std::string protection_help(const FinishedPlan& with, const InstanceChange& change) {
  if (change.action == Action::Delete && with.plan.mode == PlanMode::Normal) return retirement_help(change.address);
  return fmt::format("if that is intended, repeat the command with `-allow-destroy={}`",
                     shell_word(change.address.to_string()));
}

// By its record, through the block that takes the other's place, or because the other's id is a path.
bool depends_on(const FinishedPlan& with, const ResourceAddress& user, const InstanceObject& record,
                const InstanceChange& other) {
  if (const Value* path = other.before.find("path");
      path != nullptr && path->kind() == ValueKind::String && path->as_string() == id_of(other.before))
    return true;
  const std::string name = other.address.resource.static_text();
  if (record.dependencies &&
      std::ranges::any_of(*record.dependencies, [&](const Str& one) { return one.view() == name; }))
    return true;
  const NodeIndex block = declared_block(with.graph, user);
  const NodeIndex successor = successor_of(with, other.address.to_string());
  return block != kNoNode && successor != kNoNode && with.graph.depends_on(block, successor);
}

}  // namespace

void report_protected_destroys(const FinishedPlan& with, Diagnostics& diags) {
  if (with.context.test != nullptr) return;
  for (const InstanceChange& change : with.plan.changes) {
    if (!is_destroy(change.action) || !change.deposed.empty() || with.options.allows_destroy(change.address)) continue;
    const std::string address = change.address.to_string();
    const InstanceObject* record = prior_object(with.plan, change);
    const bool was_protected = record != nullptr && record->prevent_destroy;
    const NodeIndex block = successor_of(with, address);
    const ResourceInfo* successor = block == kNoNode ? nullptr : &with.graph.info(block);
    if (was_protected || (successor != nullptr && successor->prevent_destroy))
      diags
          .emit(successor != nullptr ? successor->range : with.range_of(change), diag::ProtectedDestroy, address,
                was_protected ? "had `prevent_destroy` at the last apply"
                              : "looks like the object of a new block with `prevent_destroy`")
          .address(address)
          .help(protection_help(with, change));
  }
}

// A secret goes with its mount and a schema with its database, although the plan shows no change of either.
void report_protected_contents(const FinishedPlan& with, Diagnostics& diags) {
  std::multimap<std::string_view, const InstanceChange*> containers;  // by id
  std::set<InstanceAddress> destroyed;
  for (const InstanceChange& change : with.plan.changes) {
    if (!is_destroy(change.action)) continue;
    destroyed.insert(change.address);
    if (!id_of(change.before).empty() && !with.options.allows_destroy(change.address))
      containers.emplace(id_of(change.before), &change);
  }
  if (containers.empty() || with.context.test != nullptr) return;
  const auto report = [&](const StateResource& resource, const InstanceAddress& where, const InstanceObject& record) {
    const std::string id = record.value ? std::string(id_of(*record.value)) : id_in_file(record);
    for (size_t end = id.find_first_of("/."); end != std::string::npos; end = id.find_first_of("/.", end + 1))
      for (auto [at, last] = containers.equal_range(std::string_view(id).substr(0, end)); at != last; ++at)
        if (const InstanceChange& outer = *at->second; outer.provider == resource.provider &&
                                                       outer.address.resource.type != resource.address.type &&
                                                       depends_on(with, resource.address, record, outer))
          diags
              .emit(with.range_of(outer), diag::ProtectedDestroy, outer.address.to_string(),
                    fmt::format("seems to contain the protected `{}`", where.to_string()))
              .address(where.to_string())
              .help(protection_help(with, outer));
  };
  for (const StateResource* resource : with.plan.prior.address_order()) {
    const NodeIndex block = declared_block(with.graph, resource->address);
    const bool has_setting = block != kNoNode && with.graph.info(block).prevent_destroy;
    for (const StateInstance& instance : resource->instances)
      if (instance.current && (has_setting || instance.current->prevent_destroy) &&
          !destroyed.contains({resource->address, instance.key}))
        report(*resource, {resource->address, instance.key}, *instance.current);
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
