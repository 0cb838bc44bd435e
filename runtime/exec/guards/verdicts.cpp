#include "runtime/exec/guards/verdicts.h"

#include <algorithm>

#include "runtime/exec/guards/contents.h"
#include "runtime/exec/guards/imported_objects.h"
#include "runtime/exec/guards/lost_addresses.h"
#include "runtime/exec/guards/protection.h"
#include "runtime/exec/guards/read_objects.h"
#include "runtime/exec/guards/recreated_objects.h"
#include "runtime/exec/guards/unmatched_moves.h"

namespace pravo::runtime {

namespace {

// Adds the objections that one plan has.
struct ObjectionRow {
  void (*add)(const FinishedPlan&, std::span<Verdict>);
  bool spans_plans = false;  // else it gets only the destroys of that plan
};

constexpr ObjectionRow kObjectionRows[] = {
    {object_for_imports, true}, {object_for_protection},
    {object_for_contents},      {object_for_moves},
    {object_for_module_keys},   {object_for_creates, true},
    {object_for_reads, true},   {object_for_second_addresses, true},
};

}  // namespace

std::vector<Verdict> judge_destroys(std::span<const FinishedPlan> plans) {
  std::vector<Verdict> out;
  std::vector<size_t> starts{0};
  for (const FinishedPlan& with : plans) {
    preflight::ObjectIdentifier identifier = with.identifier();
    // Nothing is compared with the objects of a lone destroy.
    const bool needs_keys = plans.size() > 1 || with.plan.mode != PlanMode::Destroy;
    for (const InstanceChange& change : with.plan.changes)
      if (is_destroy(change.action) && !with.options.allows_destroy(change.address))
        out.push_back({&with, &change, needs_keys ? identifier.before(change) : preflight::ObjectKeys()});
    starts.push_back(out.size());
  }
  for (const ObjectionRow& row : kObjectionRows)
    for (size_t i = 0; i < plans.size(); ++i)
      if (const auto some =
              row.spans_plans ? std::span(out) : std::span(out).subspan(starts[i], starts[i + 1] - starts[i]);
          !some.empty())
        row.add(plans[i], some);
  for (Verdict& verdict : out) std::ranges::stable_sort(verdict.objections, {}, &Objection::kind);
  return out;
}

preflight::Sameness sameness(const Verdict& verdict, const FinishedPlan& plan, const preflight::ObjectKeys& keys) {
  using preflight::Sameness;
  const Sameness beside = sameness(verdict.keys, keys);
  if (verdict.plan == &plan) return beside;
  // Provider configurations of two roots may have one address, and yet reach different accounts.
  preflight::ObjectKeys elsewhere = keys;
  elsewhere.provider.clear();
  const Sameness apart = sameness(verdict.keys, elsewhere);
  return apart == Sameness::Unknown && beside == Sameness::Certain ? Sameness::Possible : apart;
}

}  // namespace pravo::runtime
