#include "runtime/exec/guards/verdicts.h"

#include <algorithm>

#include "runtime/exec/guards/contents.h"
#include "runtime/exec/guards/data_objects.h"
#include "runtime/exec/guards/imported_objects.h"
#include "runtime/exec/guards/lost_addresses.h"
#include "runtime/exec/guards/protection.h"
#include "runtime/exec/guards/read_objects.h"
#include "runtime/exec/guards/recreated_objects.h"
#include "runtime/exec/guards/stakes.h"
#include "runtime/exec/guards/unmatched_moves.h"

namespace pravo::runtime {

std::vector<Verdict> judge_destroys(const FinishedPlan& with) {
  std::vector<Verdict> out;
  preflight::ObjectIdentifier identifier = with.identifier();
  // Nothing is compared with the objects of a destroy plan.
  const bool needs_keys = with.plan.mode != PlanMode::Destroy;
  Stakes stakes(with);
  for (const InstanceChange& change : with.plan.changes)
    if (is_destroy(change.action))
      out.push_back(
          {&change, needs_keys ? identifier.before(change) : preflight::ObjectKeys(), stakes.of_destroy(change)});
  if (out.empty() || with.of_walk.has_errors()) return out;
  for (const auto object :
       {object_for_imports, object_for_protection, object_for_contents, object_for_moves, object_for_module_keys,
        object_for_deferred_reads, object_for_creates, object_for_reads, object_for_second_addresses})
    object(with, out);
  for (Verdict& verdict : out) std::ranges::stable_sort(verdict.objections, {}, &Objection::kind);
  return out;
}

}  // namespace pravo::runtime
