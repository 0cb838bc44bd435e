#include "tools/driver/preview/harmless_destroys.h"

#include <algorithm>
#include <set>

#include "runtime/exec/core/declared_block.h"
#include "runtime/preflight/same_object.h"
#include "runtime/support/visible.h"

namespace pravo::driver {

void mark_harmless_destroys(const Run& run, const runtime::Plan& plan, Review& review) {
  // An action may be invoked for a destroy, and a `removed` block may have a provisioner.
  if (!plan.invocations.empty()) return;
  const passes::DependencyGraph& graph = run.context().order->graph;
  std::set<std::string> harmless;
  for (const runtime::InstanceChange& change : plan.changes) {
    if (!is_destroy(change.action) || !preflight::is_trigger_type(change.address.resource.type)) continue;
    const passes::NodeIndex block = runtime::declared_block(graph, change.address.resource);
    if (block != passes::kNoNode && !graph.info(block).stores &&
        std::ranges::none_of(graph.info(block).provisioners, &ProvisionerInfo::on_destroy))
      harmless.insert(runtime::visible_line(change.address.to_string()));
  }
  for (ReviewChange& row : review.changes)
    row.is_harmless = row.destroys() && !row.holds_data && harmless.contains(row.address);
}

}  // namespace pravo::driver
