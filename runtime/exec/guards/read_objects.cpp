#include "runtime/exec/guards/read_objects.h"

#include <map>

namespace pravo::runtime {

void object_for_reads(const FinishedPlan& with, std::span<Verdict> verdicts) {
  using preflight::Sameness;
  using preflight::without_first_version;
  if (with.plan.mode != PlanMode::Normal) return;
  std::multimap<std::string_view, Verdict*> by_type;
  for (Verdict& verdict : verdicts)
    if (verdict.keys.is_remote && verdict.destroy->deposed.empty())
      by_type.emplace(without_first_version(verdict.keys.type), &verdict);
  preflight::ObjectIdentifier identifier = with.identifier();
  const auto compare = [&](const InstanceChange& read) {
    const auto [first, last] = by_type.equal_range(without_first_version(read.address.resource.type));
    if (first == last || declared_block(with.graph, read.address.resource) == kNoNode) return;
    preflight::ObjectKeys keys = identifier.after(read);
    // The rules are written for the attributes of the resource.
    keys.claim.clear();
    for (auto at = first; at != last; ++at) {
      Verdict& verdict = *at->second;
      const Sameness same = sameness(verdict.keys, keys);
      // A read that waits for the apply has only its arguments, and some data sources have no id.
      const bool has_name = keys.id.empty() && same == Sameness::Unknown && !keys.name.empty() &&
                            keys.name == verdict.keys.name && keys.provider == verdict.keys.provider;
      if (same < Sameness::Possible && !has_name) continue;
      if (verdict.destroy->action == Action::Delete ||
          have_other_names(verdict.keys, identifier.after(*verdict.destroy)))
        verdict.objections.push_back(
            {Objection::Kind::Read, same == Sameness::Certain, with.range_of(read), read.address.to_string()});
    }
  };
  for_each_read(with.plan, compare);
}

void for_each_read(const Plan& plan, llvm::function_ref<void(const InstanceChange&)> visit) {
  for (const InstanceChange& change : plan.changes)
    if (change.action == Action::Read) visit(change);
  for (const StateResource* resource : plan.prior.address_order())
    for (const StateInstance& instance : resource->instances) {
      if (resource->address.mode != ResourceMode::Data || !instance.current) continue;
      InstanceChange read;
      read.address = {resource->address, instance.key};
      read.provider = resource->provider;
      read.provider_key = instance.current->provider_key;
      read.after = instance.current->value.value_or(Value());
      visit(read);
    }
}

}  // namespace pravo::runtime
